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

/** Starts Hazelcast members. With mutual TLS, a {@link MemberGate} authenticates their connections. */
final class MemberStart {
    private MemberStart() {}

    /** Joins an existing cluster or starts a new one. Blocks. */
    static HazelcastInstance run(Config config, Optional<ClusterIdentity> identity) {
        DefaultNodeContext context = identity.isEmpty() ? new Patient() : new Guarded(new MemberGate(identity.get()));
        identity.ifPresent(present -> config.getAdvancedNetworkConfig()
                .getEndpointConfigs()
                .get(EndpointQualifier.MEMBER)
                .setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(true)));
        return HazelcastInstanceFactory.newHazelcastInstance(config, config.getInstanceName(), context);
    }

    /** The default node context, with {@link PatientJoiner} as the joiner. */
    private static class Patient extends DefaultNodeContext {
        @Override
        public Joiner createJoiner(Node node) {
            return new PatientJoiner(node);
        }
    }

    /** A node context that also authenticates every connection. */
    private static final class Guarded extends Patient {
        private final MemberGate gate;

        Guarded(MemberGate gate) {
            this.gate = gate;
        }

        @Override
        public NodeExtension createNodeExtension(Node node) {
            return new DefaultNodeExtension(node) {
                @Override
                public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
                    return gate;
                }
            };
        }
    }
}
