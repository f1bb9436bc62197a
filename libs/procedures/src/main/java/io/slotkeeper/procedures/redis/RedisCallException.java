package io.slotkeeper.procedures.redis;

/** Thrown when a Redis command gets an error reply or no reply. */
public final class RedisCallException extends RuntimeException {
    /** The code of every failure that is not an error reply. */
    public static final String CONNECTION = "connection";

    private static final long serialVersionUID = 1L;

    private final String code;

    RedisCallException(String code, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Returns the first word of the error reply, or {@link #CONNECTION}. */
    public String code() {
        return code;
    }
}
