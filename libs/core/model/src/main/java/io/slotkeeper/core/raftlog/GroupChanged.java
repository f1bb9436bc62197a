package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds, replaces or removes a group of servers without cluster mode, outside an election: it is planned, observed, adopted or
 * released.
 *
 * @param group the name of the group
 * @param before the group as the decision saw it; empty if it was not in the map
 * @param after the new group; empty to remove it
 * @param originalConfig the node settings to restore on release; empty unless the group is being adopted
 * @param reason the reason for the change
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record GroupChanged(
        String group,
        Optional<Shard> before,
        Optional<Shard> after,
        SortedMap<NodeId, NodeConfig> originalConfig,
        ManagementModeChanged.Reason reason,
        long atMillis)
        implements SlotMapRecord {

    public GroupChanged {
        if (after.filter(shard -> !shard.isStandalone() || !shard.id().equals(group))
                .isPresent()) {
            throw new IllegalArgumentException("the new shard is not the group " + group);
        }
        originalConfig = new TreeMap<>(originalConfig);
    }

    @Override
    public String subject() {
        return ProposalSubject.shard(group);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        SlotMap map = state.map();
        if (!map.shards().isEmpty() && !map.isStandalone()) {
            return ApplyOutcome.rejected(state, RejectReason.WRONG_STATE, "these coordinators manage a cluster");
        }
        if (!map.shard(group).equals(before) || state.election(group).isPresent()) {
            return ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "group " + group + " has just changed");
        }
        if (!after.stream().flatMap(Shard::nodes).allMatch(node -> isAvailable(state, node))) {
            return ApplyOutcome.rejected(
                    state, RejectReason.UNKNOWN_NODE, "a node has just changed, or is in another group");
        }
        SlotMapDelta delta = new SlotMapDelta(
                map.version() + 1,
                reason.code(),
                after.stream().toList(),
                after.isEmpty() ? List.of(group) : List.of());
        ManagementState management = state.management().withAdopted(originalConfig);
        Declared declared = state.declared();
        ClusterState changed = state.withMap(delta)
                .withManagement(management)
                .withDeclared(after.isEmpty() ? declared.afterRemovalOf(group) : declared)
                .withHistory(atMillis, group, type(), reason.code(), reason.text(), Map.of());
        // A group that returns under the same name must continue with higher epochs.
        return ApplyOutcome.changed(
                before.filter(shard -> after.isEmpty())
                        .map(shard -> changed.withElectedEpoch(group, state.nextElectionEpoch(shard)))
                        .orElse(changed),
                delta);
    }

    private boolean isAvailable(ClusterState state, Node node) {
        return node.equals(state.nodes().get(node.id()))
                && state.map()
                        .shardOf(node.id())
                        .filter(shard -> !shard.id().equals(group))
                        .isEmpty();
    }
}
