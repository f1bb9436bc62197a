package io.slotkeeper.bus;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.metrics.impl.MetricsRegistryImpl;
import com.hazelcast.spi.impl.executionservice.impl.ExecutionServiceImpl;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** What no public method of Hazelcast does. Beside {@link MemberStart} and {@link PatientJoiner} this is the one place that uses its internal classes. Stateless. */
final class HazelcastInternals {
    private static final String LOOK_AT_FUTURES = "CompletableFutureTask{}";

    private HazelcastInternals() {}

    /** Membership, with the steps of which a merge consists. */
    static ClusterServiceImpl clusterService(HazelcastInstance member) {
        return node(member).getClusterService();
    }

    /**
     * Ends what a member does at rest for nobody, and what no setting turns off: ten times a second it looks whether futures are done that only the Management
     * Center and maps with a store behind them make, which wakes three threads each time; and it gathers figures that nobody reads. Returns at once.
     */
    static void endIdleWork(HazelcastInstance member) {
        ScheduledThreadPoolExecutor scheduler = scheduler(member);
        // On its only thread: no task is run just then, so all are in the queue.
        scheduler.execute(() -> List.copyOf(scheduler.getQueue()).stream()
                .filter(task -> task.toString().contains(LOOK_AT_FUTURES))
                .forEach(task -> ((Future<?>) task).cancel(false)));
        metricsScheduler(member).ifPresent(metrics -> {
            // It stays usable: a member that joins again plans its tasks anew.
            metrics.setCorePoolSize(1);
            metrics.execute(() -> List.copyOf(metrics.getQueue()).forEach(task -> ((Future<?>) task).cancel(false)));
        });
    }

    /** Where figures are gathered each second, also when metrics are off; empty if a release of Hazelcast keeps it elsewhere. */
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

    /** Where a member's regular tasks wait for their time. */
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
