package io.slotkeeper.commandline;

/** Thrown when a command fails. The message is shown to the user, and names the input, the problem and the fix. */
public class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    /** Creates a failure with the exit code for the process. */
    public CommandFailure(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates a failure with the exit code for the process and a cause. */
    public CommandFailure(ExitCode exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Creates a failure with {@link ExitCode#FAILED}. */
    public static CommandFailure failed(String message) {
        return new CommandFailure(ExitCode.FAILED, message);
    }

    /** Returns the exit code for the process. */
    public ExitCode exitCode() {
        return exitCode;
    }
}
