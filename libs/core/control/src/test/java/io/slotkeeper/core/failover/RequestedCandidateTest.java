package io.slotkeeper.core.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests to a group with primary a1 in zone east, a2 in zone west, and a3 in zone far. */
class RequestedCandidateTest {
    private final FakeGroups groups = FakeGroups.confirmed();

    @BeforeEach
    void formGroup() {
        groups.start("a1", "jobs").zone = "east";
        groups.start("a2", "jobs").zone = "west";
        groups.start("a3", "jobs").zone = "far";
        groups.settle();
        groups.server("a1").keys = 100;
        groups.settle();
    }

    @Test
    void aSwitchoverGoesToTheRequestedZone() {
        groups.accept(toZone("far"));
        assertThat(groups.members("jobs")).startsWith("a3");

        groups.accept(toZone("west"));
        assertThat(groups.members("jobs")).startsWith("a2");
    }

    @Test
    void aZoneWithoutAUsableReplicaIsRefused() {
        groups.server("a2").running = false;
        groups.settle();

        groups.refuse(RefusalCode.ALREADY_PRIMARY, toZone("east"));
        assertThat(groups.refuse(RefusalCode.NO_ELIGIBLE_REPLICA, toZone("north")))
                .contains("no replica in zone 'north'");
        assertThat(groups.refuse(RefusalCode.NO_ELIGIBLE_REPLICA, toZone("west")))
                .contains("(a2)")
                .doesNotContain("(a3)");
    }

    @Test
    void aSwitchoverFollowsThePriorities() {
        PromotionRequest dryRun = new PromotionRequest(
                ElectionKind.SWITCHOVER, "jobs", Optional.empty(), 2000, true, Optional.empty(), false);
        int priority = 50;
        for (String agent : List.of("a2", "a3")) {
            groups.server(agent).priority = priority--;
            groups.settle();

            assertThat(((PromotionResult.Planned) groups.accept(dryRun))
                            .primary()
                            .agent())
                    .isEqualTo(agent);
        }
    }

    @Test
    void aStandbyQualifiesOnlyIfTheRequestNamesItOrItsZone() {
        groups.server("a2").running = false;
        groups.server("a3").priority = 0;
        groups.settle();

        groups.refuse(RefusalCode.NO_ELIGIBLE_REPLICA, failover(Optional.empty(), true));
        groups.accept(toZone("far"));
        assertThat(groups.members("jobs")).startsWith("a3");
    }

    @Test
    void aStandbyReplacesASilentPrimaryOnlyByForce() {
        loseMainSite();

        assertThat(groups.refuse(RefusalCode.PRIMARY_NOT_FENCED, failover(Optional.of("a3"), false)))
                .contains("make sure that it has stopped", "--force");
        groups.accept(failover(Optional.of("a3"), true));
        assertThat(groups.members("jobs")).startsWith("a3");
    }

    @Test
    void aStandbyThatGetsAPriorityAfterTheLossOfTheMainSiteCanBeForced() {
        loseMainSite();
        groups.server("a3").priority = 100;
        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a1");

        groups.accept(failover(Optional.of("a3"), true));
        assertThat(groups.members("jobs")).startsWith("a3");
    }

    @Test
    void givingUpConfirmedWritesNeedsForceAndIsRecorded() {
        groups.server("a3").stalled = true;
        groups.server("a1").offset += 500;
        groups.settle();
        groups.server("a1").running = false;
        groups.server("a2").running = false;
        groups.settle();

        assertThat(groups.refuse(RefusalCode.CONFIRMED_WRITES_AT_RISK, failover(Optional.empty(), false)))
                .contains("confirmed writes after offset 1000", "--force");
        groups.accept(failover(Optional.empty(), true));
        assertThat(groups.members("jobs")).startsWith("a3");
        assertThat(groups.codes()).contains("FAILOVER_FORCED");
    }

    @Test
    void forceThatGivesUpNothingIsAnOrdinaryFailover() {
        groups.accept(failover(Optional.empty(), true));

        assertThat(groups.codes()).contains("FAILOVER_REQUESTED").doesNotContain("FAILOVER_FORCED");
    }

    private void loseMainSite() {
        groups.server("a3").priority = 0;
        groups.settle();
        for (String agent : List.of("a1", "a2")) {
            groups.server(agent).running = false;
            groups.server(agent).agentRunning = false;
        }
        groups.settle();
    }

    private static PromotionRequest toZone(String zone) {
        return new PromotionRequest(
                ElectionKind.SWITCHOVER, "jobs", Optional.empty(), 2000, false, Optional.of(zone), false);
    }

    private static PromotionRequest failover(Optional<String> to, boolean force) {
        return new PromotionRequest(ElectionKind.FAILOVER, "jobs", to, 2000, false, Optional.empty(), force);
    }
}
