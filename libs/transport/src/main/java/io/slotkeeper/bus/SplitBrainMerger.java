package io.slotkeeper.bus;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private final MessageTransport transport;
    private final HazelcastInstance member;
    /** The observed splits, keyed by the address of the coordinator that reports a larger cluster. */
    private final Map<String, Split> splits = new HashMap<>();

    private Optional<PeriodicTimer> broadcastTimer = Optional.empty();
    private volatile boolean joining;
    private volatile boolean stopped;

    private record Split(long sinceNanos, long lastNanos) {}

    /** Starts the merger. May be called from any thread. */
    SplitBrainMerger(Vertx controlVertx, MessageTransport transport, HazelcastInstance member) {
        this.transport = transport;
        this.member = member;
        controlVertx.runOnContext(_ -> {
            transport.subscribe(
                    AddressNames.MEMBERSHIP_SUMMARY,
                    message -> MembershipSummary.decode(message).ifPresent(this::onSummary));
            broadcastTimer =
                    Optional.of(PeriodicTimer.startAligned(controlVertx, BROADCAST_INTERVAL_MILLIS, this::broadcast));
        });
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
                .ifPresent(localSummary -> transport.send(AddressNames.MEMBERSHIP_SUMMARY, localSummary.encode()));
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
            Thread.ofPlatform().daemon().name("reunion").start(() -> join(other.oldest()));
        }
    }

    private boolean isMember(String address) {
        return member.getCluster().getMembers().stream()
                .map(MemberWatch::addressOf)
                .anyMatch(address::equals);
    }

    /**
     * Joins the other cluster with the steps that Hazelcast's merge runs on each member. Agents that are left behind
     * rejoin by themselves.
     */
    private void join(String oldest) {
        LOG.info("This coordinator is split from the main membership cluster and is rejoining it at {}.", oldest);
        try {
            HazelcastInternals.merge(member, oldest);
        } catch (RuntimeException e) {
            LOG.warn(
                    "This coordinator could not rejoin the main membership cluster and will retry: {}", e.getMessage());
        } finally {
            joining = false;
        }
    }

    /**
     * A summary of the Hazelcast cluster that a coordinator belongs to. Immutable.
     *
     * @param coordinators the number of coordinators in that cluster
     * @param members the total number of members in that cluster
     * @param oldest the {@code host:port} of the oldest member, which identifies the cluster
     * @param sender the {@code host:port} of the coordinator that sends the summary
     */
    record MembershipSummary(int coordinators, int members, String oldest, String sender) {
        /** Orders clusters as Hazelcast's own merge does, so that two clusters never try to join each other. */
        private static final Comparator<MembershipSummary> MERGE_ORDER = Comparator.comparingInt(
                        MembershipSummary::coordinators)
                .thenComparingInt(MembershipSummary::members)
                .thenComparing(MembershipSummary::oldest, Comparator.reverseOrder());

        /** Returns the summary of a cluster, or empty while the local member belongs to none. */
        static Optional<MembershipSummary> of(Cluster cluster) {
            Set<Member> all = cluster.getMembers();
            int coordinators =
                    (int) all.stream().filter(each -> !each.isLiteMember()).count();
            return all.stream()
                    .findFirst()
                    .map(oldest -> new MembershipSummary(
                            coordinators,
                            all.size(),
                            MemberWatch.addressOf(oldest),
                            MemberWatch.addressOf(cluster.getLocalMember())));
        }

        /** Returns whether the members of this cluster must join the other cluster. */
        boolean shouldMergeInto(MembershipSummary other) {
            return !oldest.equals(other.oldest) && MERGE_ORDER.compare(this, other) < 0;
        }

        byte[] encode() {
            return (coordinators + " " + members + " " + oldest + " " + sender).getBytes(StandardCharsets.UTF_8);
        }

        /**
         * Decodes a summary, and ignores extra fields that a later release may add. Returns empty for a malformed message.
         */
        static Optional<MembershipSummary> decode(byte[] message) {
            String[] words = new String(message, StandardCharsets.UTF_8).split(" ", -1);
            return (words.length >= 4 && words[0].matches("[0-9]{1,9}") && words[1].matches("[0-9]{1,9}"))
                    ? Optional.of(new MembershipSummary(
                            Integer.parseInt(words[0]), Integer.parseInt(words[1]), words[2], words[3]))
                    : Optional.empty();
        }
    }
}
