package io.slotkeeper.bus.line;

/** Signals that a request over a control connection got no successful reply. */
public final class LineException extends RuntimeException {
    private final boolean delivered;

    LineException(String message, boolean delivered) {
        super(message);
        this.delivered = delivered;
    }

    /**
     * Returns whether the request may have reached a handler. If so, its outcome is unknown. If not, it has certainly
     * had no effect.
     */
    public boolean delivered() {
        return delivered;
    }

    /** Returns whether a failed request has certainly not reached any handler. */
    public static boolean isUndelivered(Throwable failure) {
        return failure instanceof LineException line && !line.delivered();
    }
}
