package io.slotkeeper.bus;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.core.protocol.AddressNames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges a coordinator back into the main Hazelcast cluster after a split-brain that Hazelcast does not heal.
 *
 * <p>Hazelcast merges two clusters only if the oldest member of one has the oldest member of the other among its seeds.
 * The oldest member is often an agent, whose seeds lack the coordinators that were added later. Such a coordinator
 * would stay isolated after a network partition: no agent would connect to it, and it might still become the leader.
 *
 * <p>So the coordinators exchange a {@link MembershipSummary} over their control connections, and a coordinator in the smaller
 * cluster joins the larger one. The class runs on the event loop of the control connections.
 */
final class SplitBrainMerger {
    private static final Logger LOG = LoggerFactory.getLogger(SplitBrainMerger.class);
    private static final long BROADCAST_INTERVAL_MILLIS = 2000;
    /**
     * How long a split must last before this coordinator merges. Member lists differ briefly whenever the oldest member
     * leaves.
     */
    private static final long SPLIT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final ConnectionManager connections;
    private final HazelcastInstance member;
    /** The observed splits, keyed by the address of the coordinator that reports a larger cluster. */
    private final Map<String, Split> splits = new HashMap<>();

    private Optional<PeriodicTimer> broadcastTimer = Optional.empty();
    private volatile boolean joining;
    private volatile boolean stopped;

    private record Split(long sinceNanos, long lastNanos) {}

    private SplitBrainMerger(ConnectionManager connections, HazelcastInstance member) {
        this.connections = connections;
        this.member = member;
    }

    static SplitBrainMerger start(ConnectionManager connections, HazelcastInstance member) {
        SplitBrainMerger merger = new SplitBrainMerger(connections, member);
        connections.vertx().runOnContext(v -> {
            connections
                    .transport()
                    .subscribe(
                            AddressNames.MEMBERSHIP_SUMMARY,
                            message -> MembershipSummary.decode(message).ifPresent(merger::onSummary));
            merger.broadcastTimer = Optional.of(
                    PeriodicTimer.startAligned(connections.vertx(), BROADCAST_INTERVAL_MILLIS, merger::broadcast));
        });
        return merger;
    }

    /** Stops the merger. May be called from any thread. */
    void stop() {
        stopped = true;
    }

    private void broadcast() {
        if (stopped) {
            broadcastTimer.ifPresent(PeriodicTimer::stop);
        }
        long now = System.nanoTime();
        splits.values().removeIf(each -> now - each.lastNanos() > SPLIT_GRACE_NANOS);
        localSummary()
                .ifPresent(localSummary ->
                        connections.transport().send(AddressNames.MEMBERSHIP_SUMMARY, localSummary.encode()));
    }

    /** Returns the summary of the local cluster, or empty while a merge is in progress. */
    private Optional<MembershipSummary> localSummary() {
        boolean settled = !stopped
                && !joining
                && member.getLifecycleService().isRunning()
                && member.getCluster().getClusterState() == ClusterState.ACTIVE;
        return settled ? MembershipSummary.of(member.getCluster()) : Optional.empty();
    }

    private void onSummary(MembershipSummary other) {
        if (localSummary()
                        .filter(localSummary -> localSummary.shouldMergeInto(other))
                        .isEmpty()
                || isMember(other.sender())) {
            splits.remove(other.sender());
            return;
        }
        long now = System.nanoTime();
        long since = splits.getOrDefault(other.sender(), new Split(now, now)).sinceNanos();
        splits.put(other.sender(), new Split(since, now));
        if (now - since > SPLIT_GRACE_NANOS) {
            splits.clear();
            joining = true;
            Thread thread = new Thread(() -> join(other.oldest()), "reunion");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private boolean isMember(String address) {
        return member.getCluster().getMembers().stream()
                .map(MembershipSummary::addressOf)
                .anyMatch(address::equals);
    }

    /**
     * Joins the other cluster with the steps that Hazelcast's merge runs on each member. Agents that are left behind
     * rejoin by themselves.
     */
    private void join(String oldest) {
        LOG.info("This coordinator is split from the main membership cluster and is rejoining it at {}.", oldest);
        try {
            HazelcastInternals.clusterService(member).merge(new Address(HostAddress.parse(oldest)));
        } catch (RuntimeException e) {
            LOG.warn(
                    "This coordinator could not rejoin the main membership cluster and will retry: {}", e.getMessage());
        } finally {
            joining = false;
        }
    }
}
