package io.slotkeeper.blackbox.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Outcome;
import io.slotkeeper.blackbox.history.Event.StepTaken;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import io.slotkeeper.blackbox.plan.Step;
import org.junit.jupiter.api.Test;

class DurabilityTest {
    private final Script script = new Script()
            .writes(Outcome.CONFIRMED, 0, 100)
            .writes(Outcome.ACKNOWLEDGED, 100, 200)
            .writes(Outcome.UNKNOWN, 200, 300)
            .inject(1_000, Fault.KILL, Part.SERVER, "n1");

    @Test
    void aFaultMustNotLoseAConfirmedWrite() {
        assertThat(script.misses(2_000, "k0").violations()).containsExactly(Violation.Kind.CONFIRMED_WRITE_LOST);
    }

    @Test
    void aFaultMayLoseOtherWrites() {
        assertThat(script.misses(2_000, "k100", "k200").violations()).isEmpty();
    }

    @Test
    void aPlannedStepMustNotLoseAnAcknowledgedWrite() {
        assertThat(script.misses(500, "k100").violations()).containsExactly(Violation.Kind.PLANNED_STEP);
    }

    @Test
    void aPlannedStepMustSucceedWithoutFaults() {
        script.add(new StepTaken(300, 400, Step.SWITCHOVER, false, "refused"));
        assertThat(script.violations()).containsExactly(Violation.Kind.PLANNED_STEP);
    }

    @Test
    void aPlannedStepMayFailDuringAFault() {
        script.add(new StepTaken(900, 1_100, Step.SWITCHOVER, false, "rolled back"));
        assertThat(script.violations()).isEmpty();
    }
}
