package io.slotkeeper.blackbox.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Healed;
import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.Settled;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
    private static final long HEALED = 2_000 + Availability.FAILOVER_MILLIS;

    private final Script script = new Script()
            .writes(Outcome.CONFIRMED, 0, 1_000)
            .inject(1_000, Fault.POWER_CUT, Part.SERVER, "n1")
            .add(new Healed(HEALED));

    @Test
    void theLossOfOneServerAndOneCoordinatorMustBeTolerated() {
        script.inject(1_000, Fault.KILL, Part.COORDINATOR, "c1").writes(Outcome.CONFIRMED, HEALED + 100, HEALED + 200);
        assertThat(script.violations()).containsExactly(Violation.Kind.NO_FAILOVER);
    }

    @Test
    void aShardMayWaitWhileTwoServersAreLost() {
        script.inject(1_000, Fault.KILL, Part.SERVER, "n2").writes(Outcome.CONFIRMED, HEALED + 100, HEALED + 200);
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void aHealedShardMustConfirmWrites() {
        script.writes(Outcome.CONFIRMED, 3_000, HEALED - 100).writes(Outcome.ACKNOWLEDGED, HEALED, HEALED + 1_000);
        assertThat(script.violations()).containsExactly(Violation.Kind.NO_RECOVERY);
    }

    @Test
    void aHealedInstallationMustBecomeHealthy() {
        script.writes(Outcome.CONFIRMED, 3_000, HEALED + 1_000).add(new Settled(HEALED + 1_000, "c1 is not ready"));
        assertThat(script.violations()).containsExactly(Violation.Kind.NO_RECOVERY);
    }
}
