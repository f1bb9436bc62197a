package io.slotkeeper.bench.cluster;

/**
 * Thrown when a benchmark cannot continue. The message is for the user, and says what did not happen within which time.
 */
public final class BenchFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates a failure with a message for the user. */
    public BenchFailure(String message) {
        super(message);
    }

    /** Creates a failure with a message for the user, and its cause. */
    public BenchFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
