package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The groups of a {@link FakeOperations}, and what their agents report. A server is identified by its port. */
public final class FakeServers {
    /** The Sentinel that watches every observed group. */
    static final String SENTINEL = "10.0.0.9:26379";

    private final FakeOperations operations;

    /** What an agent reports about its server. */
    public enum Condition {
        HEALTHY,
        CRASHED,
        /** The last report is healthy, but no further one arrives. */
        AGENT_LOST,
        LOADING,
        /** A replica in a full sync. */
        SYNCING,
        /** A replica with data, but without a connection to its primary. */
        CUT_OFF,
        /** A new process, which is a fenced primary whatever the map says. */
        RESTARTED
    }

    FakeServers(FakeOperations operations) {
        this.operations = operations;
    }

    public static Node node(int port) {
        return new Node(NodeId.ofAgent("a" + port), "127.0.0.1", port, 0, "", "a" + port);
    }

    /** Adds or replaces a group. The first port is that of the primary. */
    public void publish(String name, ShardState state, int... ports) {
        if (!operations.state().initialized()) {
            operations.apply(new ClusterInitialized("0123456789abcdef", new ClusterSettings(1, 1), 0));
        }
        List<Node> nodes = Arrays.stream(ports).mapToObj(FakeServers::node).toList();
        nodes.forEach(node -> operations.apply(new NodeRegistered(node, 0)));
        Optional<Shard> before = operations.state().map().shard(name);
        long epoch = before.map(Shard::epoch).orElse(0L) + 1;
        Shard after = new Shard(name, epoch, SlotSet.all(), state, nodes.get(0), nodes.subList(1, nodes.size()));
        var reason = new ManagementModeChanged.Reason("OBSERVED", "Group " + name + " has changed.");
        operations.apply(new GroupChanged(name, before, Optional.of(after), new TreeMap<>(), reason, 0));
    }

    public void set(int port, Condition condition) {
        operations.serverConditions.put(port, condition);
    }

    /** Returns what the agent of a node reports. */
    public NodeStatus statusOf(Node node, Optional<Shard> group) {
        Condition condition = operations.serverConditions.getOrDefault(node.port(), Condition.HEALTHY);
        boolean primary = group.filter(each -> each.primary().equals(node)).isPresent();
        boolean observed =
                group.filter(each -> each.state() == ShardState.OBSERVED).isPresent();
        ProcessState process = switch (condition) {
            case CRASHED -> ProcessState.GONE;
            case LOADING -> ProcessState.LOADING;
            default -> ProcessState.UP;
        };
        return new NodeStatus(
                node.agent(),
                Optional.of(node),
                group.map(Shard::id),
                primary ? "primary" : "replica",
                process,
                condition != Condition.AGENT_LOST,
                40,
                NodeProblem.NONE,
                process == ProcessState.UP ? Optional.of(state(node, primary, condition)) : Optional.empty(),
                0,
                false,
                "",
                Optional.of(new GroupReport(
                        group.map(Shard::id).orElse(""),
                        observed ? List.of(SENTINEL) : List.of(),
                        true,
                        0,
                        Optional.empty())),
                NodeCondition.DEFAULT_PRIORITY,
                false,
                Optional.empty());
    }

    private static ReportedNodeState state(Node node, boolean primaryInMap, Condition condition) {
        boolean restarted = condition == Condition.RESTARTED;
        boolean primary = primaryInMap || restarted;
        return new ReportedNodeState(
                node.id(),
                (restarted ? "second-" : "first-") + node.port(),
                "7.0.15",
                primary ? NodeRole.PRIMARY : NodeRole.REPLICA,
                Optional.empty(),
                "repl",
                4711,
                !primary && (condition == Condition.HEALTHY || condition == Condition.AGENT_LOST),
                !primary && condition != Condition.SYNCING,
                3,
                0,
                primary ? SlotSet.all() : SlotSet.empty(),
                0,
                0,
                TopologyAnomalies.NONE,
                true,
                restarted,
                restarted,
                true,
                NodeConfig.DEFAULTS,
                ReplicaRequirement.NONE,
                ResumePoint.UNKNOWN);
    }
}
