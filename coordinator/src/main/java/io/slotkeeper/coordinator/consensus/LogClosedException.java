package io.slotkeeper.coordinator.consensus;

import java.io.IOException;

/** Ratis has ended this coordinator's part in the group unasked; it does not say why. */
final class LogClosedException extends IOException {
    private static final long serialVersionUID = 1L;

    LogClosedException() {
        super(
                "its Raft log was closed, so it can neither vote nor decide: the group has taken its vote away, or its disk"
                        + " has failed, as the lines before say. `slotkeeper coordinator list` shows who belongs to the group; start"
                        + " it again if it does, or if it was being added");
    }

    LogClosedException(String why) {
        super(why);
    }
}
