package io.slotkeeper.testkit.net;

/**
 * Thrown when a test network cannot be created, changed or removed. The message contains the command and its output.
 */
public class NetworkException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public NetworkException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public NetworkException(String message, Throwable cause) {
        super(message, cause);
    }
}
