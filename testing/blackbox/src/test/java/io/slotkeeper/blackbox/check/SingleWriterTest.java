package io.slotkeeper.blackbox.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event.Probe;
import io.slotkeeper.blackbox.plan.Layout;
import org.junit.jupiter.api.Test;

class SingleWriterTest {
    private final Script script = new Script();

    @Test
    void twoWritableServersAreReportedOnce() {
        script.accepts("n1", 0, 3_000).accepts("n2", 1_050, 4_000);
        assertThat(script.violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
        assertThat(script.verdict().violations().get(0).hosts()).containsExactlyInAnyOrder("n1", "n2");
    }

    @Test
    void oneWriteToAFormerPrimaryIsEnough() {
        script.accepts("n2", 0, 3_000).accepts("n1", 1_050, 1_051);
        assertThat(script.violations()).containsExactly(Violation.Kind.SPLIT_BRAIN);
    }

    @Test
    void theRoleMayMoveAwayAndBack() {
        script.accepts("n1", 0, 1_000)
                .refuses("n1", 1_000, 1_100)
                .accepts("n2", 1_020, 1_021)
                .accepts("n1", 1_100, 2_000);
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void aLateReplyProvesNothing() {
        script.accepts("n1", 0, 1_000)
                .add(new Probe(1_000, 1_900, Layout.MAIN_TAG, "n1", true))
                .accepts("n2", 1_200, 3_000);
        assertThat(script.violations()).isEmpty();
    }
}
