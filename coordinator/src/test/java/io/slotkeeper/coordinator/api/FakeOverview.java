package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the overview that a leader would report for this state if all nodes were up. */
record FakeOverview(ClusterState state, FakeServers servers) {
    ClusterOverview with(List<ClusterOverview.Pause> pauses, Optional<LiveProgress> progress) {
        boolean ready = state.map().coversAllSlots();
        return new ClusterOverview(
                ready,
                ready ? "active" : "gathering",
                ready ? "All shards serve." : "Waiting for nodes to register.",
                state.nodes().values().stream().map(this::statusOf).toList(),
                state.map().shards().stream()
                        .map(shard -> new ShardStatus(
                                shard,
                                List.of(new ShardStatus.Finding("REPLICA_LAGGING", "It lags.")),
                                Optional.empty(),
                                12,
                                1000,
                                1275,
                                Map.of()))
                        .toList(),
                pauses,
                progress,
                List.of());
    }

    private NodeStatus statusOf(Node node) {
        Optional<Shard> shard = state.map().shardOf(node.id());
        if (node.isStandalone()) {
            return servers.statusOf(node, shard);
        }
        boolean primary = shard.filter(s -> s.primary().equals(node)).isPresent();
        return new NodeStatus(
                node.agent(),
                Optional.of(node),
                shard.map(Shard::id),
                primary ? "primary" : shard.isPresent() ? "replica" : "spare",
                ProcessState.UP,
                true,
                40,
                NodeProblem.NONE,
                primary ? Optional.of(nodeState(node)) : Optional.empty(),
                primary ? 0 : -1,
                false,
                "",
                Optional.empty(),
                NodeCondition.DEFAULT_PRIORITY,
                false,
                Optional.empty());
    }

    private static ReportedNodeState nodeState(Node node) {
        return new ReportedNodeState(
                node.id(),
                "run",
                "7.0.15",
                NodeRole.PRIMARY,
                Optional.empty(),
                "repl",
                4711,
                true,
                true,
                3,
                1,
                SlotSet.empty(),
                0,
                2,
                TopologyAnomalies.NONE,
                true,
                false,
                false,
                true,
                NodeConfig.DEFAULTS,
                ReplicaRequirement.NONE,
                ResumePoint.UNKNOWN);
    }
}
