package io.slotkeeper.core.request;

/** A request cannot be met; nothing was changed. The message names the input, the rule and the remedy. */
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RefusalCode code;

    public RefusedException(RefusalCode code, String text) {
        super(text);
        this.code = code;
    }

    /** The stable code. */
    public RefusalCode code() {
        return code;
    }
}
