package io.slotkeeper.client;

/**
 * Thrown by {@link WriteConfirmer#write} if a write may have run but was not confirmed. Its outcome is unknown: a
 * failover may keep or lose it. The adapters throw their own {@code OutcomeUnknownException} instead.
 */
public class UnconfirmedWriteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the failure that left the outcome unknown, which may be null. */
    public UnconfirmedWriteException(String message, Throwable cause) {
        super(message, cause);
    }
}
