package io.slotkeeper.coordinator.consensus;

import static io.slotkeeper.coordinator.consensus.GroupContact.PATIENCE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupContactTest {
    private final GroupContact contact = new GroupContact();
    private final List<Boolean> told = new ArrayList<>();

    @Test
    void electionsAndPausesOfTheProcessLoseNoTouch() {
        contact.tell(told::add);

        contact.look(false, 0);
        contact.look(false, PATIENCE_NANOS - 1);
        contact.look(true, PATIENCE_NANOS);
        contact.look(false, 10 * PATIENCE_NANOS);

        assertThat(told).containsExactly(true);
    }

    @Test
    void whoAsksLateHearsThatTouchIsLostAndThenThatItIsBack() {
        contact.look(false, 0);
        contact.look(false, PATIENCE_NANOS);

        contact.tell(told::add);
        contact.look(false, 2 * PATIENCE_NANOS);
        contact.look(true, 3 * PATIENCE_NANOS);

        assertThat(told).containsExactly(false, true);
    }
}
