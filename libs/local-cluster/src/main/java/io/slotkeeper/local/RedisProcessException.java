package io.slotkeeper.local;

/** Thrown when a redis-server cannot be found, started, reached or signalled. The message suggests a fix. */
public class RedisProcessException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the input, the problem and the fix. */
    public RedisProcessException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public RedisProcessException(String message, Throwable cause) {
        super(message, cause);
    }
}
