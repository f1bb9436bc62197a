package io.slotkeeper.coordinator.warmup;

import io.slotkeeper.coordinator.publish.FrameEncoder;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.HeartbeatReader;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.RecordCodec;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/**
 * Warms up the JIT by running failovers and switchovers of a simulated shard through a separate control loop, including
 * all encodings.
 *
 * <p>A real failover may be the first time that a process runs this code. Class loading, linking and interpretation
 * would then add tens of milliseconds in which the shard has no primary.
 *
 * <p>The simulation is possible because decisions are pure: no effect leaves this class, and time is just a number. It
 * serves as a warm-up and a self-check, and never affects the real state. Not thread-safe.
 */
public final class WarmUpScenario {
    private static final long TIME_BETWEEN_NANOS = 5_000_000_000L;
    private static final long STEP_NANOS = 1_000_000;
    private static final long OFFSET = 1000;
    private static final long DOWN_MICROS = 100;

    /** One shard with a primary and a replica, whose agents execute commands instantly. */
    private final List<Node> nodes = List.of(node(0), node(1));

    private final ControlLoop loop =
            new ControlLoop(ControlOptions.of(new ClusterSettings(1, 1)).withWarmUpRounds(0));
    private ClusterState state = ClusterState.initial();
    private long nanos = TIME_BETWEEN_NANOS;
    private int primary;
    private long sequence;

    /**
     * Runs the given number of rounds, each with one failover and one switchover. Blocks for a few hundred milliseconds
     * at most.
     *
     * @return the number of completed promotions, which is {@code 2 * rounds} unless the code is broken
     */
    public static int run(int rounds, Runnable beforeRound) {
        WarmUpScenario scenario = new WarmUpScenario();
        scenario.form();
        for (int round = 0; round < rounds; round++) {
            beforeRound.run();
            scenario.failover();
            scenario.switchover(round);
        }
        return Math.toIntExact(scenario.state.map().shard("s1").orElseThrow().epoch() - 1);
    }

    private void form() {
        apply(new ClusterInitialized("warm-up", new ClusterSettings(1, 1), 0));
        nodes.forEach(node -> apply(new NodeRegistered(node, 0)));
        Shard shard = new Shard("s1", 1, SlotSet.all(), ShardState.FORMING, nodes.get(0), List.of(nodes.get(1)));
        apply(new ShardsPlanned(List.of(shard), 0));
        apply(new ShardFormed("s1", 0, 0));
        step(new ControlEvent.LeadershipGained(1, state, "warm-up"));
    }

    private void failover() {
        nanos += TIME_BETWEEN_NANOS;
        reportBoth();
        report(primary, ProcessState.GONE);
    }

    private void switchover(int round) {
        nanos += TIME_BETWEEN_NANOS;
        reportBoth();
        step(new ControlEvent.Requested(
                round,
                new PromotionRequest(
                        ElectionKind.SWITCHOVER, "s1", Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS)));
    }

    private void reportBoth() {
        report(primary, ProcessState.UP);
        report(1 - primary, ProcessState.UP);
        // The leader sends a promotion only to an agent whose heartbeat arrived before a leadership confirmation.
        step(new ControlEvent.Tick(0));
    }

    private void report(int node, ProcessState process) {
        Heartbeat heartbeat = Heartbeat.of(FeatureLevel.LATEST, reportOf(node, process));
        step(new ControlEvent.HeartbeatReceived(new HeartbeatReader().read(heartbeat.encode())));
    }

    private void step(ControlEvent event) {
        nanos += STEP_NANOS;
        loop.step(event, new Moment(nanos, nanos / 1_000_000)).forEach(this::perform);
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.Propose propose) {
            SlotMapRecord record = RecordCodec.decode(RecordCodec.encode(propose.record()));
            step(new ControlEvent.RecordApplied(record, apply(record)));
        } else if (effect instanceof Effect.Send send) {
            GuardedCommand command = GuardedCommand.decode(send.command().encode());
            byte[] reply = execute(send.agent(), command).encode();
            step(new ControlEvent.ReplyReceived(CommandReply.decode(reply)));
        } else if (effect instanceof Effect.ConfirmLeadership confirm) {
            step(new ControlEvent.LeadershipConfirmed(confirm.round(), FeatureLevel.LATEST));
        } else if (effect instanceof Effect.Grant grant) {
            LeaseGrant.decode(grant.grant().encode());
        }
    }

    private ApplyOutcome apply(SlotMapRecord record) {
        ApplyOutcome outcome = record.applyTo(state);
        state = outcome.state();
        outcome.delta()
                .ifPresent(delta -> FrameEncoder.change(delta, outcome.state().map()));
        return outcome;
    }

    /** Simulates the visible effect of a command, and returns the agent's reply. */
    private CommandReply execute(String agent, GuardedCommand command) {
        int index = nodes.get(0).agent().equals(agent) ? 0 : 1;
        if (command.command() instanceof AgentCommand.Promote) {
            primary = index;
        }
        return new CommandReply(command.id(), Result.DONE, "", OFFSET, 1, reportOf(index, ProcessState.UP));
    }

    /** Returns the node report that an agent would send at this time. */
    private AgentReport reportOf(int index, ProcessState process) {
        Node node = nodes.get(index);
        long down = process == ProcessState.GONE ? DOWN_MICROS : 0;
        return new AgentReport(
                new AgentIdentity(node.agent(), "1", node.zone(), node.host(), node.port(), node.busPort()),
                ++sequence,
                nanos,
                process,
                down,
                0,
                NodeProblem.NONE,
                GuardStatus.NONE,
                Optional.of(nodeState(index)));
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

    private static Node node(int index) {
        return new Node(
                new NodeId(Integer.toString(index + 1).repeat(40)),
                "warm-up",
                index + 1,
                index + 10_001,
                "zone-" + index,
                "warm-up-" + index);
    }
}
