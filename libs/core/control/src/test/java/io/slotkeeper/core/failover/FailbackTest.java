package io.slotkeeper.core.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.FakeGroups;
import io.slotkeeper.core.request.MaintenanceRequest;
import org.junit.jupiter.api.Test;

/** Tests a group whose primary a2 in the preferred zone has crashed, and has just come back as a replica of a1. */
class FailbackTest {
    private static final long QUIET_MILLIS = 10_000;

    @Test
    void thePreferredReplicaTakesOverOnceAfterTheQuietPeriod() {
        FakeGroups groups = afterFailover(QUIET_MILLIS);
        groups.advance(QUIET_MILLIS - 1000);
        assertThat(groups.members("jobs")).startsWith("a1");

        groups.advance(3 * QUIET_MILLIS);
        assertThat(groups.members("jobs")).startsWith("a2");
        assertThat(groups.group("jobs").epoch()).isEqualTo(3);
        assertThat(groups.codes()).contains("FAILBACK");
    }

    @Test
    void failbackIsOffByDefault() {
        FakeGroups groups = afterFailover(0);
        groups.advance(3 * QUIET_MILLIS);

        assertThat(groups.members("jobs")).startsWith("a1");
    }

    @Test
    void anOutageStartsThePeriodAgain() {
        FakeGroups groups = afterFailover(QUIET_MILLIS);
        groups.advance(QUIET_MILLIS - 1000);
        groups.server("a2").running = false;
        groups.advance(500);
        groups.server("a2").running = true;
        groups.advance(QUIET_MILLIS - 1000);
        assertThat(groups.members("jobs")).startsWith("a1");

        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a2");
    }

    @Test
    void aPausePreventsTheFailback() {
        FakeGroups groups = afterFailover(QUIET_MILLIS);
        groups.accept(new MaintenanceRequest.Pause("jobs", 600_000, ""));
        groups.advance(2 * QUIET_MILLIS);

        assertThat(groups.members("jobs")).startsWith("a1");
    }

    @Test
    void aStandbyInThePreferredZoneIsNoTarget() {
        FakeGroups groups = afterFailover(QUIET_MILLIS);
        groups.server("a2").priority = 0;
        groups.advance(2 * QUIET_MILLIS);

        assertThat(groups.members("jobs")).startsWith("a1");
    }

    @Test
    void aNewerServerWaitsForTheEndOfTheUpgrade() {
        FakeGroups groups = afterFailover(QUIET_MILLIS);
        groups.server("a2").release = "Redis 8.8.0";
        groups.advance(2 * QUIET_MILLIS);

        assertThat(groups.members("jobs")).startsWith("a1");
    }

    private static FakeGroups afterFailover(long failbackAfterMillis) {
        FakeGroups groups = FakeGroups.preferring("east", failbackAfterMillis);
        groups.start("a1", "jobs").zone = "west";
        groups.start("a2", "jobs").zone = "east";
        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a2");
        groups.server("a2").running = false;
        groups.settle();
        assertThat(groups.members("jobs")).startsWith("a1");
        groups.server("a2").running = true;
        return groups;
    }
}
