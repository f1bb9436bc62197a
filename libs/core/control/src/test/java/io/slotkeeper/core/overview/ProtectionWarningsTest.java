package io.slotkeeper.core.overview;

import static io.slotkeeper.core.fixture.FakeGroups.operation;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.operation.OperationKind;
import org.junit.jupiter.api.Test;

class ProtectionWarningsTest {
    private final FakeGroups groups = FakeGroups.confirmed();

    @Test
    void formationAndAFailoverCauseNoWarning() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a1").running = false;
        groups.advance(15_000);

        assertThat(groups.group("jobs").primary().agent()).isNotEqualTo("a1");
        assertThat(groups.warnings()).isEmpty();
        assertThat(groups.codes()).doesNotContain("FAILOVER_WOULD_WAIT", "CONFIRMED_WRITES_INACTIVE");
    }

    @Test
    void aSilentReplicaIsReportedOnceItHasLasted() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a3").agentRunning = false;
        groups.settle();
        assertThat(groups.warnings()).isEmpty();

        groups.advance(10_000);
        assertThat(groups.warnings().get("FAILOVER_WOULD_WAIT")).contains("(a3)", "`slotkeeper forget a3`");
        assertThat(groups.codes()).containsOnlyOnce("FAILOVER_WOULD_WAIT");

        groups.server("a3").agentRunning = true;
        groups.settle();
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void aGroupWithoutAReplicaInSyncWouldWait() {
        groups.form("jobs", "a1", "a2");
        groups.server("a2").running = false;
        groups.advance(8000);

        assertThat(groups.warnings().get("FAILOVER_WOULD_WAIT")).contains("no replica that may be promoted is in sync");
    }

    @Test
    void aStandbyWithAMoreRecentReportIsNoWarning() {
        groups.form("jobs", "a1", "a2", "a3");
        groups.server("a3").priority = 0;
        groups.server("a2").stalled = true;
        for (int i = 0; i < 100; i++) {
            groups.server("a2").offset = groups.server("a1").offset;
            groups.server("a1").offset += 100;
            groups.advance(100);
        }

        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void aForeignReplicaIsReportedUntilItLeaves() {
        groups.form("jobs", "a1", "a2");
        groups.server("a1").replicasWithoutAgent = 1;
        groups.advance(12_000);

        assertThat(groups.warnings().get("FOREIGN_REPLICA"))
                .contains("1 replica outside group jobs", "REPLICAOF NO ONE");
        assertThat(groups.warnings().get("FAILOVER_WOULD_WAIT")).contains("foreign replica");

        groups.server("a1").replicasWithoutAgent = 0;
        groups.advance(6000);
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void theDefaultModeIgnoresConfirmedWrites() {
        FakeGroups plain = new FakeGroups();
        plain.form("jobs", "a1", "a2");
        plain.server("a1").replicasWithoutAgent = 1;
        plain.server("a2").agentRunning = false;
        plain.advance(12_000);

        assertThat(plain.warnings()).containsOnlyKeys("REPLICA_WITHOUT_AGENT");
    }

    @Test
    void aGroupWithoutReplicasDoesNotProtectConfirmedWrites() {
        groups.form("jobs", "a1", "a2");
        groups.accept(operation(OperationKind.REMOVE_REPLICA, "", "a2"));
        groups.settle();

        assertThat(groups.warnings().get("CONFIRMED_WRITES_INACTIVE")).contains("`slotkeeper add-replica jobs`");
    }

    @Test
    void aGroupWithoutAReplicaInSyncIsReported() {
        groups.observe("jobs", "a1", "a2");
        groups.observe("cache", "b1", "b2");
        groups.server("a2").stalled = true;
        groups.server("b2").stalled = true;
        groups.server("a1").offset += 100;
        groups.server("b1").offset += 100;
        groups.accept(FakeGroups.adopt("jobs"));
        groups.accept(FakeGroups.adopt("cache"));
        groups.advance(8000);
        assertThat(groups.warnings().get("CONFIRMED_WRITES_INACTIVE")).contains("Group jobs", "no in-sync set yet");

        assertThat(groups.overview().ready()).isFalse();
    }

    @Test
    void standbysAreNoProtectionInAnyModeAndLongListsAreCut() {
        FakeGroups plain = new FakeGroups();
        for (int i = 1; i <= 7; i++) {
            plain.start("a" + i, "g" + i);
            plain.start("b" + i, "g" + i).priority = 0;
        }
        plain.settle();

        assertThat(plain.warnings().get("ONLY_STANDBY_REPLICAS"))
                .contains("Group g1 is not protected", "(b1)")
                .endsWith("The same applies to 2 more.");
    }

    @Test
    void aPreferredZoneWithoutNodesIsReported() {
        FakeGroups preferring = FakeGroups.preferring("east", 0);
        preferring.start("a1", "jobs").zone = "west";
        preferring.start("a2", "jobs").zone = "north";
        preferring.settle();
        assertThat(preferring.warnings().get("PREFERRED_ZONE_EMPTY")).contains("'east'", "north, west");

        preferring.start("a3", "jobs").zone = "east";
        preferring.settle();
        assertThat(preferring.warnings()).isEmpty();
    }
}
