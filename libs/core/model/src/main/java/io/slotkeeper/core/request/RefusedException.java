package io.slotkeeper.core.request;

/**
 * Thrown when a request is refused; nothing was changed. The message names the input, the violated rule and the remedy.
 */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    public RefusedException(RefusalCode code, String text) {
        super(text);
        this.code = code;
    }

    /** Returns the stable reason code. */
    public RefusalCode code() {
        return code;
    }
}
