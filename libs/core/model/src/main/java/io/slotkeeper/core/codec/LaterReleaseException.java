package io.slotkeeper.core.codec;

/** Thrown when the bytes are intact, but use a format that only a later release can read. */
public final class LaterReleaseException extends MalformedEncodingException {
    private static final long serialVersionUID = 1L;

    /**
     * @param what the format or type that this release does not know
     */
    public LaterReleaseException(String what) {
        super(what + " is not known to this release; start a newer slotkeeper");
    }
}
