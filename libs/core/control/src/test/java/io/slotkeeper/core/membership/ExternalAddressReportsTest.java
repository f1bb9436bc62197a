package io.slotkeeper.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Agents report their external addresses repeatedly. Only changes are written to the log. */
class ExternalAddressReportsTest {
    private static final Moment NOW = new Moment(1_000_000_000, Samples.AT);
    private static final Optional<Address> EXTERNAL = Optional.of(new Address("redis.example", 31_000));

    private final ControlLoop loop = new ControlLoop(ControlOptions.of(new ClusterSettings(2, 1)));

    private long sequence;

    private List<ExternalAddressChanged> proposedAfter(String agent, Optional<Address> address) {
        AgentReport report =
                Samples.report(Integer.parseInt(agent.substring(1)), "i1", ++sequence, ProcessState.UNKNOWN, null);
        Heartbeat heartbeat = new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ExternalAddressReport(agent, address)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return loop.step(new ControlEvent.HeartbeatReceived(heartbeat), NOW).stream()
                .filter(Effect.Propose.class::isInstance)
                .map(effect -> ((Effect.Propose) effect).record())
                .filter(ExternalAddressChanged.class::isInstance)
                .map(ExternalAddressChanged.class::cast)
                .toList();
    }

    private void becomeLeader() {
        loop.step(new ControlEvent.LeadershipGained(1, Samples.formed(), "c-1"), NOW);
        loop.step(new ControlEvent.LeadershipConfirmed(0, FeatureLevel.LATEST), NOW);
    }

    @Test
    void aNewAddressIsProposedOnce() {
        becomeLeader();
        assertThat(proposedAfter("a1", EXTERNAL))
                .containsExactly(new ExternalAddressChanged("a1", EXTERNAL, Samples.AT));
        assertThat(proposedAfter("a1", EXTERNAL))
                .as("while the first proposal is pending")
                .isEmpty();
        ExternalAddressChanged record = new ExternalAddressChanged("a1", EXTERNAL, Samples.AT);
        loop.step(new ControlEvent.RecordApplied(record, record.applyTo(loop.state())), NOW);
        assertThat(proposedAfter("a1", EXTERNAL))
                .as("after the address is committed")
                .isEmpty();
        assertThat(proposedAfter("a1", Optional.empty()))
                .as("when the address is removed")
                .hasSize(1);
    }

    @Test
    void nothingIsProposedForUnknownAgentsOrWithoutAnExternalAddress() {
        becomeLeader();
        assertThat(proposedAfter("a99", EXTERNAL)).isEmpty();
        assertThat(proposedAfter("a1", Optional.empty())).isEmpty();
    }

    @Test
    void followersProposeNothing() {
        loop.step(new ControlEvent.StateReplaced(Samples.formed()), NOW);
        assertThat(proposedAfter("a1", EXTERNAL)).isEmpty();
    }
}
