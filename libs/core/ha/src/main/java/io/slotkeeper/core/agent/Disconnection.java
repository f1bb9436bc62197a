package io.slotkeeper.core.agent;

import io.slotkeeper.core.detect.ProcessEvidence;

/**
 * A period in which the agent has no connection to its server, and what is known about the server meanwhile. Reads no
 * clock and does no I/O.
 *
 * <pre>
 * evidence  last connection attempt    the server is
 * EXITED    any                        GONE
 * any       answered with an error     REJECTING: it is running, or another program has its address
 * NONE      refused                    REFUSING: only other hosts can tell whether it is running
 * otherwise                            SILENT, like a server that does not answer on an open connection
 * </pre>
 */
final class Disconnection {
    enum Status {
        GONE,
        REJECTING,
        REFUSING,
        SILENT
    }

    private ProcessEvidence evidence = ProcessEvidence.NONE;
    private ConnectFailure lastFailure = ConnectFailure.OTHER;
    private Status status = Status.SILENT;
    private long sinceNanos;

    Disconnection(long now) {
        this.sinceNanos = now;
    }

    void onConnectFailed(ConnectFailure failure) {
        lastFailure = failure;
    }

    /** Updates the status, after a failed attempt and periodically. */
    void onEvidence(ProcessEvidence latest, long now) {
        evidence = latest;
        Status next = classify();
        if (next != status) {
            status = next;
            sinceNanos = now;
        }
    }

    private Status classify() {
        if (evidence == ProcessEvidence.EXITED) {
            return Status.GONE;
        }
        return switch (lastFailure) {
            case PUT_OFF, GARBAGE -> Status.REJECTING;
            case REFUSED, NO_SOCKET -> evidence == ProcessEvidence.NONE ? Status.REFUSING : Status.SILENT;
            case NO_ANSWER, OTHER -> Status.SILENT;
        };
    }

    Status status() {
        return status;
    }

    /** Returns since when the status has applied. */
    long sinceNanos() {
        return sinceNanos;
    }

    ConnectFailure lastFailure() {
        return lastFailure;
    }
}
