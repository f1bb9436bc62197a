package io.slotkeeper.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a promotion that is not in the log. Either the operator ran CLUSTER FAILOVER manually, or an election was
 * aborted after its promotion had happened.
 */
class UnknownPromotionTest {

    @Test
    void aPromotionThatIsNotInTheLogIsAdopted() {
        ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));
        loop.step(new ControlEvent.LeadershipGained(1, Samples.formed(), "c-1"), at(0));
        loop.step(report(1, 1, Samples.replicaView(1, 2)), at(1));
        loop.step(report(3, 1, Samples.replicaView(3, 2)), at(2));

        assertThat(elections(loop.step(report(2, 1, Samples.primaryView(2)), at(3))))
                .as("a node's first report may predate its election")
                .isEmpty();
        assertThat(elections(loop.step(report(1, 2, Samples.replicaView(1, 2)), at(101))))
                .isEmpty();
        assertThat(elections(loop.step(report(2, 2, Samples.primaryView(2)), at(103))))
                .as("an unchanged report is evaluated at the next tick")
                .isEmpty();
        PrimaryElected elected =
                elections(loop.step(new ControlEvent.Tick(0), at(104))).get(0);
        assertThat(elected.election().candidate()).isEqualTo(Samples.id(2));
        assertThat(elected.election().cause()).isEqualTo("PRIMARY_REPLACED");

        List<Effect> next =
                loop.step(new ControlEvent.RecordApplied(elected, elected.applyTo(Samples.formed())), at(105));
        assertThat(next).noneMatch(e -> e instanceof Effect.Send);
        assertThat(next).anyMatch(e -> e instanceof Effect.Propose p && p.record() instanceof PrimaryActivated);
    }

    private static List<PrimaryElected> elections(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Propose.class::isInstance)
                .map(e -> ((Effect.Propose) e).record())
                .filter(PrimaryElected.class::isInstance)
                .map(PrimaryElected.class::cast)
                .toList();
    }

    private static ControlEvent report(int number, long sequence, ReportedNodeState nodeState) {
        return new ControlEvent.HeartbeatReceived(
                Heartbeat.of(FeatureLevel.LATEST, Samples.report(number, "i", sequence, ProcessState.UP, nodeState)));
    }

    private static Moment at(long millis) {
        return new Moment(millis * 1_000_000, Samples.AT + millis);
    }
}
