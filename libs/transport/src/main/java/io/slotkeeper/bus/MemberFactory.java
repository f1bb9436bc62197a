package io.slotkeeper.bus;

import com.hazelcast.config.Config;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import com.hazelcast.nio.MemberSocketInterceptor;
import io.slotkeeper.bus.access.ClusterIdentity;
import java.util.Optional;

/** Starts Hazelcast members. With mutual TLS, a {@link MemberAuthenticator} authenticates their connections. */
final class MemberFactory {
    private MemberFactory() {}

    /** Joins an existing cluster or starts a new one. Blocks. */
    static HazelcastInstance start(Config config, Optional<ClusterIdentity> identity) {
        DefaultNodeContext context = new Context(identity.map(MemberAuthenticator::new));
        identity.ifPresent(present -> config.getAdvancedNetworkConfig()
                .getEndpointConfigs()
                .get(EndpointQualifier.MEMBER)
                .setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(true)));
        return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), context);
    }

    /** The default node context, with {@link BackoffJoiner} as the joiner and with our {@link Extension}. */
    private static final class Context extends DefaultNodeContext {
        private final Optional<MemberSocketInterceptor> authenticator;

        Context(Optional<MemberSocketInterceptor> authenticator) {
            this.authenticator = authenticator;
        }

        @Override
        public Joiner createJoiner(Node node) {
            return new BackoffJoiner(node);
        }

        @Override
        public NodeExtension createNodeExtension(Node node) {
            return new Extension(node, authenticator);
        }
    }

    /** Authenticates connections, and passes their packets through a {@link JoinVersionCheck}. */
    private static final class Extension extends DefaultNodeExtension {
        private final Optional<MemberSocketInterceptor> authenticator;
        private final JoinVersionCheck versionCheck;

        Extension(Node node, Optional<MemberSocketInterceptor> authenticator) {
            super(node);
            this.authenticator = authenticator;
            this.versionCheck = new JoinVersionCheck(node);
        }

        @Override
        public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
            return authenticator.orElseGet(() -> super.getSocketInterceptor(endpoint));
        }

        @Override
        public InboundHandler<?, ?>[] createInboundHandlers(
                EndpointQualifier endpoint, ServerConnection connection, ServerContext context) {
            return new InboundHandler<?, ?>[] {new PacketDecoder(connection, versionCheck::dispatch)};
        }
    }
}
