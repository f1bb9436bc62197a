package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.detect.Moment;

/** Reads the system clocks on behalf of the control loop, which has no clock of its own. */
final class Clock {
    private Clock() {}

    static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }
}
