package io.slotkeeper.bus.line;

/** A question without an answer. */
public final class LineException extends RuntimeException {
    private final boolean delivered;

    LineException(String message, boolean delivered) {
        super(message);
        this.delivered = delivered;
    }

    /** Whether somebody may have got the question: then its outcome is unknown, else nothing was done. */
    public boolean delivered() {
        return delivered;
    }

    /** Whether a failed question has certainly reached nobody. */
    public static boolean isUndelivered(Throwable failure) {
        return failure instanceof LineException line && !line.delivered();
    }
}
