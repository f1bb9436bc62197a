package io.slotkeeper.coordinator.consensus;

import java.io.IOException;

/** Signals that Ratis has shut down this coordinator's Raft server on its own. Ratis does not report the reason. */
final class LogClosedException extends IOException {
    private static final long serialVersionUID = 1L;

    LogClosedException() {
        super("its Raft log was closed, so it can neither vote nor commit. Either the group has removed it, or its disk"
                + " has failed; see the preceding log lines. Run `slotkeeper coordinator list`, and start the coordinator"
                + " again if it is still a member or was being added");
    }

    LogClosedException(String reason) {
        super(reason);
    }
}
