package io.slotkeeper.blackbox.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Outcome;
import org.junit.jupiter.api.Test;

class ReadinessTest {
    private static final long LONG = Readiness.GRACE_MILLIS + 2_000;

    private final Script script = new Script().writes(Outcome.CONFIRMED, 0, 1_000);

    @Test
    void oneReadyCoordinatorIsTooManyWhileNoWriteIsConfirmed() {
        script.writes(Outcome.ACKNOWLEDGED, 1_000, LONG)
                .ready("c1", false, 0, LONG)
                .ready("c2", true, 0, LONG);
        assertThat(script.violations()).containsExactly(Violation.Kind.READY_BUT_NOT_SERVING);
    }

    @Test
    void aCoordinatorHasTheGraceTimeToNotice() {
        script.ready("c1", true, 0, Readiness.GRACE_MILLIS).ready("c1", false, Readiness.GRACE_MILLIS, 3 * LONG);
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void aSentinelClientMustFindThePrimaryThatServes() {
        script.writes(Outcome.CONFIRMED, 1_000, LONG).sentinelWrites(Outcome.UNKNOWN, 0, LONG);
        assertThat(script.violations()).containsExactly(Violation.Kind.SENTINEL_CLIENT_STRANDED);
    }

    @Test
    void aSentinelClientMayFailWhileTheGroupDoesNotServe() {
        script.sentinelWrites(Outcome.UNKNOWN, 0, LONG).writes(Outcome.CONFIRMED, LONG, LONG + 1_000);
        assertThat(script.violations()).isEmpty();
    }
}
