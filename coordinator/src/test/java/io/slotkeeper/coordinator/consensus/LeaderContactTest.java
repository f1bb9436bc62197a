package io.slotkeeper.coordinator.consensus;

import static io.slotkeeper.coordinator.consensus.LeaderContact.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderContactTest {
    private final LeaderContact contact = new LeaderContact();
    private final List<Boolean> notifications = new ArrayList<>();

    @Test
    void electionsAndProcessPausesDoNotCountAsLostContact() {
        contact.setListener(notifications::add);

        contact.update(false, 0);
        contact.update(false, TIMEOUT_NANOS - 1);
        contact.update(true, TIMEOUT_NANOS);
        contact.update(false, 10 * TIMEOUT_NANOS);

        assertThat(notifications).containsExactly(true);
    }

    @Test
    void aLateListenerIsNotifiedOfLostAndRestoredContact() {
        contact.update(false, 0);
        contact.update(false, TIMEOUT_NANOS);

        contact.setListener(notifications::add);
        contact.update(false, 2 * TIMEOUT_NANOS);
        contact.update(true, 3 * TIMEOUT_NANOS);

        assertThat(notifications).containsExactly(false, true);
    }
}
