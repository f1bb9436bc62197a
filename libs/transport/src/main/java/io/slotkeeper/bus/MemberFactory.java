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
import com.hazelcast.nio.MemberSocketInterceptor;
import io.slotkeeper.bus.access.ClusterIdentity;
import java.util.Optional;

/** Starts Hazelcast members. With mutual TLS, a {@link MemberAuthenticator} authenticates their connections. */
final class MemberFactory {
    private MemberFactory() {}

    /** Joins an existing cluster or starts a new one. Blocks. */
    static HazelcastInstance start(Config config, Optional<ClusterIdentity> identity) {
        DefaultNodeContext context = identity.isEmpty()
                ? new JoinerContext()
                : new AuthenticatingContext(new MemberAuthenticator(identity.get()));
        identity.ifPresent(present -> config.getAdvancedNetworkConfig()
                .getEndpointConfigs()
                .get(EndpointQualifier.MEMBER)
                .setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(true)));
        return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), context);
    }

    /** The default node context, with {@link BackoffJoiner} as the joiner. */
    private static class JoinerContext extends DefaultNodeContext {
        @Override
        public Joiner createJoiner(Node node) {
            return new BackoffJoiner(node);
        }
    }

    /** A node context that also authenticates every connection. */
    private static final class AuthenticatingContext extends JoinerContext {
        private final MemberAuthenticator authenticator;

        AuthenticatingContext(MemberAuthenticator authenticator) {
            this.authenticator = authenticator;
        }

        @Override
        public NodeExtension createNodeExtension(Node node) {
            return new DefaultNodeExtension(node) {
                @Override
                public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
                    return authenticator;
                }
            };
        }
    }
}
