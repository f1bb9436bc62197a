package io.slotkeeper.bus.connection;

/** Signals that a request over a control connection got no successful reply. */
public final class RequestFailedException extends RuntimeException {
    private final boolean possiblyDelivered;

    RequestFailedException(String message, boolean possiblyDelivered) {
        super(message);
        this.possiblyDelivered = possiblyDelivered;
    }

    /**
     * Returns whether the request may have reached a handler. If so, its outcome is unknown. If not, it has certainly
     * had no effect.
     */
    public boolean possiblyDelivered() {
        return possiblyDelivered;
    }

    /** Returns whether a failed request has certainly not reached any handler. */
    public static boolean isUndelivered(Throwable failure) {
        return failure instanceof RequestFailedException failed && !failed.possiblyDelivered();
    }
}
