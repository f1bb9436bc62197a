package io.slotkeeper.coordinator.warmup;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/** Simulates one shard with a primary and a replica, whose agents execute commands instantly. Not thread-safe. */
final class WarmUpNodes {
    private static final long OFFSET = 1000;
    private static final long DOWN_MICROS = 100;

    final List<Node> nodes = List.of(node(0), node(1));
    private int primary;
    private long sequence;

    private static Node node(int index) {
        return new Node(
                new NodeId(Integer.toString(index + 1).repeat(40)),
                "warm-up",
                index + 1,
                index + 10_001,
                "zone-" + index,
                "warm-up-" + index);
    }

    Shard planned() {
        return new Shard("s1", 1, SlotSet.all(), ShardState.FORMING, nodes.get(0), List.of(nodes.get(1)));
    }

    int primary() {
        return primary;
    }

    int replica() {
        return 1 - primary;
    }

    /** Returns the node report that an agent would send at this time. */
    AgentReport report(int index, ProcessState process, long nanos) {
        long down = process == ProcessState.GONE ? DOWN_MICROS : 0;
        return new AgentReport(
                identity(index),
                ++sequence,
                nanos,
                process,
                down,
                0,
                NodeProblem.NONE,
                GuardStatus.NONE,
                Optional.of(nodeState(index)));
    }

    /** Simulates the visible effect of a command, and returns the agent's reply. */
    CommandReply execute(String agent, GuardedCommand command, long nanos) {
        int index = nodes.get(0).agent().equals(agent) ? 0 : 1;
        if (command.command() instanceof AgentCommand.Promote) {
            primary = index;
        }
        return new CommandReply(command.id(), Result.DONE, "", OFFSET, 1, report(index, ProcessState.UP, nanos));
    }

    private AgentIdentity identity(int index) {
        Node node = nodes.get(index);
        return new AgentIdentity(node.agent(), "1", node.zone(), node.host(), node.port(), node.busPort());
    }

    private ReportedNodeState nodeState(int index) {
        boolean isPrimary = index == primary;
        return new ReportedNodeState(
                nodes.get(index).id(),
                "run",
                "7.0.0",
                isPrimary ? NodeRole.PRIMARY : NodeRole.REPLICA,
                isPrimary ? Optional.empty() : Optional.of(nodes.get(primary).id()),
                "history",
                OFFSET,
                true,
                true,
                1,
                isPrimary ? 2 : 1,
                isPrimary ? SlotSet.all() : SlotSet.empty(),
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
