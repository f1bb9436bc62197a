package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests a switchover shortly after another one. The candidate's agent may still be bound by a peer lease that it
 * granted to the previous primary.
 */
class PeerLeaseSwitchoverTest {
    private final ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));
    private final List<AgentCommand> commands = new ArrayList<>();
    private final List<SlotMapRecord> proposed = new ArrayList<>();
    private ClusterState state = Samples.formed();
    private long nowMillis;
    private long sequence;
    private int refusals;

    private void requestSwitchover() {
        step(new ControlEvent.LeadershipGained(1, state, "c-1"));
        advanceMillis(300);
        step(new ControlEvent.Requested(
                1,
                new PromotionRequest(
                        ElectionKind.SWITCHOVER, "s1", Optional.of(Samples.id(2).hex()), 2000)));
    }

    @Test
    void promotionIsRetriedUntilThePeerLeaseExpires() {
        refusals = 2;
        requestSwitchover();
        advanceMillis(300);

        assertThat(commands).hasSize(5);
        assertThat(commands.get(0)).isInstanceOf(AgentCommand.PauseWrites.class);
        assertThat(commands.subList(1, 4))
                .allMatch(AgentCommand.Promote.class::isInstance)
                .containsOnly(commands.get(1));
        assertThat(commands.get(4)).isEqualTo(new AgentCommand.ResumeWrites(true));
    }

    @Test
    void switchoverIsAbortedInTimeWhenThePeerLeaseLastsTooLong() {
        refusals = Integer.MAX_VALUE;
        requestSwitchover();
        advanceMillis(1900);
        assertThat(commands).noneMatch(AgentCommand.ResumeWrites.class::isInstance);
        advanceMillis(100);
        assertThat(commands).contains(new AgentCommand.ResumeWrites(false));
        assertThat(proposed).anyMatch(ElectionAborted.class::isInstance);
    }

    private void advanceMillis(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += 10) {
            step(new ControlEvent.Tick(0));
            if (nowMillis % 100 == 0) {
                reportAll();
            }
        }
    }

    private void reportAll() {
        sequence++;
        step(new ControlEvent.HeartbeatReceived(Heartbeat.of(FeatureLevel.LATEST, report(1, Samples.primaryView(1)))));
        step(new ControlEvent.HeartbeatReceived(
                Heartbeat.of(FeatureLevel.LATEST, report(2, Samples.replicaView(2, 1)))));
        step(new ControlEvent.HeartbeatReceived(
                Heartbeat.of(FeatureLevel.LATEST, report(3, Samples.replicaView(3, 1)))));
    }

    private AgentReport report(int number, ReportedNodeState nodeState) {
        return Samples.report(number, "i", sequence, ProcessState.UP, nodeState);
    }

    /** Runs one step and executes its effects immediately, as the coordinator would. */
    private void step(ControlEvent event) {
        Moment now = new Moment(nowMillis * 1_000_000, Samples.AT + nowMillis);
        for (Effect effect : loop.step(event, now)) {
            if (effect instanceof Effect.Propose propose) {
                commit(propose.record());
            } else if (effect instanceof Effect.ConfirmLeadership confirm) {
                step(new ControlEvent.LeadershipConfirmed(confirm.round(), 0));
            } else if (effect instanceof Effect.Send send) {
                execute(send);
            }
        }
    }

    private void commit(SlotMapRecord record) {
        proposed.add(record);
        ApplyOutcome outcome = record.applyTo(state);
        state = outcome.state();
        step(new ControlEvent.RecordApplied(record, outcome));
    }

    /**
     * Simulates the agents. They execute every command, except that the candidate refuses promotions while its peer
     * lease is active.
     */
    private void execute(Effect.Send send) {
        AgentCommand command = send.command().command();
        boolean promotes = command instanceof AgentCommand.Promote;
        Result result = Result.DONE;
        if (promotes || command instanceof AgentCommand.PauseWrites || command instanceof AgentCommand.ResumeWrites) {
            commands.add(command);
            result = promotes && refusals-- > 0 ? Result.REFUSED_PROMISED : Result.DONE;
        }
        sequence++;
        AgentReport report = promotes
                ? report(2, result == Result.DONE ? Samples.primaryView(2) : Samples.replicaView(2, 1))
                : report(1, Samples.primaryView(1));
        step(new ControlEvent.ReplyReceived(
                new CommandReply(send.command().id(), result, "peer lease active", 1000, 100, report)));
    }
}
