package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ShardSettings;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessorSettingsTest {
    private static final String GROUP = "jobs";
    private static final Optional<ShardSettings> OF_PRIMARY =
            Optional.of(new ShardSettings(1000, new TreeMap<>(Map.of("maxmemory", "100", "save", ""))));

    private final FakeGroups groups = new FakeGroups(
            options -> ControlOptions.of(new ClusterSettings(3, 2)).withWarmUpRounds(0));

    @Test
    void aReplicaReceivesTheSettingsOnceUnlessItsAgentDoesNotKnowTheCommand() {
        groups.form(GROUP, "a1", "a2", "a3");
        groups.server("a1").shardSettings = OF_PRIMARY;
        groups.server("a2").shardSettings = Optional.of(ShardSettings.NONE);

        groups.settle();

        assertThat(groups.server("a2").commands).containsOnlyOnce(new AgentCommand.Inherit(OF_PRIMARY));
        assertThat(groups.server("a3").commands).noneMatch(AgentCommand.Inherit.class::isInstance);
    }

    @Test
    void anObservedGroupIsLeftAlone() {
        groups.observe(GROUP, "a1", "a2");
        groups.server("a1").shardSettings = OF_PRIMARY;
        groups.server("a2").shardSettings = Optional.of(ShardSettings.NONE);

        groups.settle();

        assertThat(groups.server("a2").commands).noneMatch(AgentCommand.Inherit.class::isInstance);
    }

    @Test
    void anUnfitReplicaIsShownAndRefusedForASwitchover() {
        formWithUnfit("a2");

        assertThat(groups.warnings().get("SUCCESSOR_UNFIT")).contains("it is too small");
        assertThat(groups.refuse(
                        RefusalCode.REPLICA_NOT_IN_SYNC,
                        new PromotionRequest(ElectionKind.SWITCHOVER, GROUP, Optional.of("a2"), 2000)))
                .contains("it is too small");
    }

    @ParameterizedTest
    @CsvSource({"a2, a3", "a3, a2"})
    void aFailoverPrefersAFitReplica(String unfit, String fit) {
        formWithUnfit(unfit);

        crashPrimary();

        assertThat(groups.group(GROUP).primary().agent()).isEqualTo(fit);
    }

    @Test
    void aFailoverStillPromotesAnUnfitReplica() {
        formWithUnfit("a2", "a3");

        crashPrimary();

        assertThat(groups.group(GROUP).primary().agent()).isNotEqualTo("a1");
    }

    private void formWithUnfit(String... unfit) {
        groups.form(GROUP, "a1", "a2", "a3");
        Stream.of("a1", "a2", "a3").forEach(agent -> groups.server(agent).shardSettings = OF_PRIMARY);
        Stream.of(unfit).forEach(agent -> groups.server(agent).shortfall = "it is too small");
        groups.settle();
    }

    private void crashPrimary() {
        groups.server("a1").running = false;
        groups.settle();
    }
}
