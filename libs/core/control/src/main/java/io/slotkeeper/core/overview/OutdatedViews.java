package io.slotkeeper.core.overview;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds replicas that disagree with their primary about the slot owners, and whose view has stopped changing. Keys
 * arrive by replication and slot owners by gossip, so such a replica can be in sync without knowing its shard's slots.
 */
final class OutdatedViews {
    /** Every node pings every other one within half of {@code cluster-node-timeout}, which is 7.5 s. */
    private static final long MIN_DURATION_MILLIS = 10_000;

    private Map<NodeId, Disagreement> disagreements = Map.of();

    private record Disagreement(long digest, long sinceNanos, boolean lasting) {}

    /** Compares the views of the shards' nodes. Call it about once per second. */
    void track(List<ShardView> views, Moment now) {
        Map<NodeId, Disagreement> current = new HashMap<>();
        for (ShardView view : views) {
            Optional<Long> expected = digest(view.primary(), NodeRole.PRIMARY);
            for (ObservedNode replica : view.replicas()) {
                digest(replica, NodeRole.REPLICA)
                        .filter(digest -> expected.isPresent() && !digest.equals(expected.get()))
                        .ifPresent(digest -> current.put(replica.id(), disagreement(replica.id(), digest, now)));
            }
        }
        disagreements = current;
    }

    private Disagreement disagreement(NodeId replica, long digest, Moment now) {
        Disagreement before = disagreements.get(replica);
        long since = before != null && before.digest() == digest ? before.sinceNanos() : now.nanos();
        return new Disagreement(digest, since, now.millisSince(since) >= MIN_DURATION_MILLIS);
    }

    private static Optional<Long> digest(ObservedNode node, NodeRole role) {
        return node.reportedState().filter(state -> node.isUpAs(role)).map(ReportedNodeState::viewDigest);
    }

    /** Returns a warning if a replica of the shard has an outdated view. */
    Optional<ShardStatus.Finding> warning(ShardView view) {
        String names = view.replicas().stream()
                .filter(replica -> disagreements.containsKey(replica.id())
                        && disagreements.get(replica.id()).lasting())
                .map(ObservedNode::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new ShardStatus.Finding(
                        "REPLICA_VIEW_OUTDATED",
                        "In " + ShardNames.of(view.shard()) + ", the slot owners known to " + names
                                + " differ from those known to the primary. A switchover to such a replica can be"
                                + " refused, and a failover can leave some slots unavailable for several seconds."
                                + " Check that the nodes can reach each other's cluster bus port."));
    }
}
