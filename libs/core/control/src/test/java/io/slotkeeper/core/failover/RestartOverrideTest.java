package io.slotkeeper.core.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a group whose primary has restarted while its only replica is down. */
class RestartOverrideTest {
    private final FakeGroups groups = FakeGroups.confirmed();

    @BeforeEach
    void restartPrimary() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").running = false;
        groups.server("a1").restart();
        groups.advance(10_000);
    }

    @Test
    void thePrimaryStaysFencedAndTheStatusNamesTheCommand() {
        assertThat(groups.server("a1").fenced).isTrue();
        assertThat(groups.server("a1").commands).noneMatch(AgentCommand.AllowSync.class::isInstance);
        assertThat(groups.overview().ready()).isFalse();
        assertThat(groups.overview().text()).contains("may lack confirmed writes", "failover jobs --force");
    }

    @Test
    void namingThePrimaryIsNotEnough() {
        groups.refuse(RefusalCode.CONFIRMED_WRITES_AT_RISK, failover(Optional.of("a1"), false, false));

        assertThat(groups.state().checkpoint("jobs")).isPresent();
    }

    @Test
    void aDryRunChangesNothing() {
        assertThat(groups.accept(failover(Optional.empty(), true, true))).isInstanceOf(PromotionResult.Planned.class);

        assertThat(groups.state().checkpoint("jobs")).isPresent();
        assertThat(groups.server("a1").fenced).isTrue();
    }

    @Test
    void forceLetsThePrimaryServeAndIsRecorded() {
        groups.accept(failover(Optional.empty(), false, true));

        assertThat(groups.state().checkpoint("jobs")).isEmpty();
        assertThat(groups.codes()).contains("FAILOVER_FORCED");
        assertThat(groups.members("jobs")).startsWith("a1");
        assertThat(groups.server("a1").fenced).isFalse();
    }

    @Test
    void forceReportsSuccessOnceTheDataIsVerified() {

        assertThat(groups.accept(failover(Optional.empty(), false, true)))
                .isInstanceOfSatisfying(PromotionResult.Promoted.class, result -> {
                    assertThat(result.primary().agent()).isEqualTo("a1");
                    assertThat(groups.server("a1").fenced).isFalse();
                });
        assertThat(groups.server("a1").commands).anyMatch(AgentCommand.AllowSync.class::isInstance);
    }

    private static PromotionRequest failover(Optional<String> to, boolean dryRun, boolean force) {
        return new PromotionRequest(ElectionKind.FAILOVER, "jobs", to, 2000, dryRun, Optional.empty(), force);
    }
}
