package io.slotkeeper.commandline;

/** The exit codes of all commands. They are stable, and documented in docs/cli.md. */
public enum ExitCode {
    /** The command succeeded. */
    OK(0, "success"),
    /** The command was refused or failed. Nothing has changed unless the message says so. */
    FAILED(1, "refused or failed; the message gives the reason"),
    /** The command line, a setting or the configuration file is invalid. */
    USAGE(2, "invalid command line, setting or configuration file"),
    /** No coordinator responds. */
    UNREACHABLE(3, "no coordinator can be reached"),
    /** The request was sent, but its outcome is unknown. */
    OUTCOME_UNKNOWN(4, "outcome unknown; check the status before retrying"),
    /** A drill's fault caused a longer write outage than its bound, or lost writes that it must not lose. */
    BOUND_BROKEN(5, "a drill exceeded its bound for write outage or data loss"),
    /** A bug in this program. */
    INTERNAL(70, "internal error; please report it"),
    /** Stopped by SIGINT. */
    INTERRUPTED(130, "stopped by Ctrl-C (SIGINT); the command's servers have stopped, operations continue"),
    /** Stopped by SIGTERM. */
    TERMINATED(143, "stopped by SIGTERM; the command's servers have stopped, operations continue");

    private final int code;
    private final String text;

    ExitCode(int code, String text) {
        this.code = code;
        this.text = text;
    }

    /** Returns the numeric exit status. */
    public int code() {
        return code;
    }

    /** Returns the description for the help. */
    public String text() {
        return text;
    }
}
