package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMapDelta;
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
    public ApplyOutcome change(ClusterState state) {
        SlotMap map = state.map();
        require(
                map.shards().isEmpty() || map.isStandalone(),
                RejectReason.WRONG_STATE,
                "these coordinators manage a cluster");
        boolean unchanged =
                map.shard(group).equals(before) && state.election(group).isEmpty();
        require(unchanged, RejectReason.STALE_EPOCH, "group " + group + " has just changed");
        boolean available = after.stream().flatMap(Shard::nodes).allMatch(node -> isAvailable(state, node));
        require(available, RejectReason.UNKNOWN_NODE, "a node has just changed, or is in another group");
        ClusterState next = state.withManagement(state.management().withAdopted(originalConfig));
        if (after.isEmpty()) {
            next = next.withDeclared(state.declared().afterRemovalOf(group));
        }
        if (after.isEmpty() && before.isPresent()) {
            // A group that returns under the same name must continue with higher epochs.
            next = next.withElectedEpoch(group, state.nextElectionEpoch(before.get()));
        }
        List<String> removed = after.isEmpty() ? List.of(group) : List.of();
        SlotMapDelta delta = new SlotMapDelta(
                map.version() + 1, reason.code(), after.stream().toList(), removed);
        return ApplyOutcome.published(next, delta)
                .withHistory(atMillis, group, type(), reason.code(), reason.text(), Map.of());
    }

    private boolean isAvailable(ClusterState state, Node node) {
        return node.equals(state.nodes().get(node.id()))
                && state.map()
                        .shardOf(node.id())
                        .filter(shard -> !shard.id().equals(group))
                        .isEmpty();
    }
}
