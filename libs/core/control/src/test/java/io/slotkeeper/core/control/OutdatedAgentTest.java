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
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedAgentTest {
    private static final Moment NOW = new Moment(1_000_000_000, Samples.AT);

    private final ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));

    private List<AgentCommand> commandsFor(int level) {
        loop.step(new ControlEvent.LeadershipGained(1, Samples.formed(), "c-1"), NOW);
        Heartbeat heartbeat = Heartbeat.of(level, Samples.report(1, "i1", 1, ProcessState.UP, Samples.primaryView(1)));
        return loop.step(new ControlEvent.HeartbeatReceived(heartbeat), NOW).stream()
                .filter(Effect.Send.class::isInstance)
                .map(effect -> ((Effect.Send) effect).command().command())
                .toList();
    }

    @Test
    void anAgentOfAnUnsupportedReleaseIsDismissedWithTheUpgradePath() {
        assertThat(commandsFor(FeatureLevel.OLDEST - 1))
                .singleElement()
                .isInstanceOfSatisfying(AgentCommand.Dismiss.class, dismiss -> {
                    assertThat(dismiss.code()).isEqualTo("AGENT_TOO_OLD");
                    assertThat(dismiss.text()).contains("upgrade all coordinators and agents to 0.4.0 first");
                });
    }

    @Test
    void anAgentOfThePreviousReleaseIsAccepted() {
        assertThat(commandsFor(FeatureLevel.OLDEST)).noneMatch(AgentCommand.Dismiss.class::isInstance);
    }
}
