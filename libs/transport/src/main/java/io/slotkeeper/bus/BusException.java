package io.slotkeeper.bus;

/**
 * Thrown when the cluster bus cannot start with the given options. Retrying does not help until the cause in the
 * message is fixed.
 */
public final class BusException extends RuntimeException {
    public BusException(String message, Throwable cause) {
        super(message, cause);
    }
}
