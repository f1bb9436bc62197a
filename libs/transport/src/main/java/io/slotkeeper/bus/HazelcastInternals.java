package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.SocketInterceptorConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.metrics.impl.MetricsRegistryImpl;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import com.hazelcast.nio.MemberSocketInterceptor;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import io.slotkeeper.bus.access.ClusterIdentity;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * Provides operations that Hazelcast's public API lacks. Only this class, {@link BackoffJoiner}
 * and {@link JoinVersionCheck} use Hazelcast's internal classes.
 */
final class HazelcastInternals {
    private static final String FUTURE_POLLING_TASK = "CompletableFutureTask{}";

    private HazelcastInternals() {}

    /** Joins an existing cluster or starts a new one. With mutual TLS, a {@link MemberAuthenticator} authenticates the connections. Blocks. */
    static HazelcastInstance startMember(Config config, Optional<ClusterIdentity> identity) {
        Optional<MemberSocketInterceptor> authenticator = identity.map(MemberAuthenticator::new);
        identity.ifPresent(_ -> config.getAdvancedNetworkConfig()
                .getEndpointConfigs()
                .get(EndpointQualifier.MEMBER)
                .setSocketInterceptorConfig(new SocketInterceptorConfig().setEnabled(true)));
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new DefaultNodeContext() {
                    @Override
                    public Joiner createJoiner(Node node) {
                        return new BackoffJoiner(node);
                    }

                    @Override
                    public NodeExtension createNodeExtension(Node node) {
                        JoinVersionCheck versionCheck = new JoinVersionCheck(node);
                        return new DefaultNodeExtension(node) {
                            @Override
                            public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
                                return authenticator.orElseGet(() -> super.getSocketInterceptor(endpoint));
                            }

                            @Override
                            public InboundHandler<?, ?>[] createInboundHandlers(
                                    EndpointQualifier endpoint, ServerConnection connection, ServerContext context) {
                                return new InboundHandler<?, ?>[] {new PacketDecoder(connection, versionCheck::dispatch)
                                };
                            }
                        };
                    }
                });
    }

    /** Moves a member into the cluster at an address, with the steps that Hazelcast's merge runs on each member. Blocks. */
    static void merge(HazelcastInstance member, String address) {
        node(member).getClusterService().merge(new Address(HostAddress.parse(address)));
    }

    /**
     * Cancels background tasks that are useless here and that no setting disables. Returns immediately.
     *
     * <p>One task polls, ten times per second, for futures that only the Management Center and maps with a backing
     * store create. Each poll wakes three threads. The other tasks collect metrics that nothing reads.
     */
    static void cancelIdleTasks(HazelcastInstance member) {
        ScheduledThreadPoolExecutor scheduler = scheduler(member);
        // Run on the scheduler's only thread: no other task is executing then, so all tasks are in the queue.
        scheduler.execute(() -> List.copyOf(scheduler.getQueue()).stream()
                .filter(task -> task.toString().contains(FUTURE_POLLING_TASK))
                .forEach(task -> ((Future<?>) task).cancel(false)));
        metricsScheduler(member).ifPresent(metrics -> {
            // Keep the scheduler usable, because a member that rejoins schedules its tasks again.
            metrics.setCorePoolSize(1);
            metrics.execute(() -> List.copyOf(metrics.getQueue()).forEach(task -> ((Future<?>) task).cancel(false)));
        });
    }

    /**
     * Returns the scheduler that collects metrics every second, even if metrics are disabled. Returns empty if this
     * Hazelcast release does not have the expected field.
     */
    static Optional<ScheduledThreadPoolExecutor> metricsScheduler(HazelcastInstance member) {
        try {
            Field field = MetricsRegistryImpl.class.getDeclaredField("scheduler");
            field.setAccessible(true);
            return Optional.of((ScheduledThreadPoolExecutor)
                    field.get(node(member).getNodeEngine().getMetricsRegistry()));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    /** Returns the scheduler of a member's periodic tasks. */
    static ScheduledThreadPoolExecutor scheduler(HazelcastInstance member) {
        return ((ExecutionServiceImpl) node(member).getNodeEngine().getExecutionService())
                .getScheduledExecutorService();
    }

    private static Node node(HazelcastInstance member) {
        HazelcastInstanceImpl instance =
                member instanceof HazelcastInstanceProxy proxy ? proxy.getOriginal() : (HazelcastInstanceImpl) member;
        return instance.node;
    }
}
