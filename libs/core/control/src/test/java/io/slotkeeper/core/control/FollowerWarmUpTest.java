package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a follower keeps its command path to the agents warm and takes no other action. */
class FollowerWarmUpTest {
    private static final long TERM = 7;

    private final ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));
    private long millis = 1000;

    @BeforeEach
    void receiveHeartbeats() {
        step(new ControlEvent.StateReplaced(Samples.formed()));
        for (int agent = 1; agent <= 6; agent++) {
            var nodeState = agent == 1 || agent == 4 ? Samples.primaryView(agent) : Samples.replicaView(agent, 1);
            step(new ControlEvent.HeartbeatReceived(Heartbeat.of(
                    FeatureLevel.LATEST, Samples.report(agent, "i" + agent, 1, ProcessState.UP, nodeState))));
        }
    }

    @Test
    void pollsEveryAgentInTurnWithTheLeadersTerm() {
        LeaderNoOp noOp = new LeaderNoOp(TERM);
        step(new ControlEvent.RecordApplied(noOp, noOp.applyTo(Samples.formed())));
        List<Effect.Send> effects = ticks(60).stream()
                .filter(Effect.Send.class::isInstance)
                .map(Effect.Send.class::cast)
                .toList();

        assertThat(effects).allSatisfy(send -> {
            assertThat(send.command().command()).isInstanceOf(AgentCommand.Report.class);
            assertThat(send.command().guard().term()).isEqualTo(TERM);
        });
        assertThat(effects).hasSizeBetween(11, 13);
        assertThat(effects.stream().map(Effect.Send::agent)).contains("a1", "a2", "a3", "a4", "a5", "a6");
    }

    /** The cluster status that a follower reports must be correct too. */
    @Test
    void probesPrimariesWhoseAgentsAreSilent() {
        LeaderNoOp noOp = new LeaderNoOp(TERM);
        step(new ControlEvent.RecordApplied(noOp, noOp.applyTo(Samples.formed())));
        assertThat(ticks(5)).noneMatch(Effect.Probe.class::isInstance);
        assertThat(ticks(60)).anyMatch(Effect.Probe.class::isInstance);
    }

    @Test
    void sendsNoCommandBeforeItKnowsATerm() {
        assertThat(ticks(60)).isEmpty();
    }

    private List<Effect> ticks(int count) {
        List<Effect> effects = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            millis += 100;
            effects.addAll(step(new ControlEvent.Tick(0)));
        }
        return effects;
    }

    private List<Effect> step(ControlEvent event) {
        return loop.step(event, new Moment(millis * 1_000_000, Samples.AT));
    }
}
