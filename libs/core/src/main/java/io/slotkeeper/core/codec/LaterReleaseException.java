package io.slotkeeper.core.codec;

/** The bytes are sound, and only a later release reads them. */
public final class LaterReleaseException extends MalformedEncodingException {
    private static final long serialVersionUID = 1L;

    /** @param what is not known to this release */
    public LaterReleaseException(String what) {
        super(what + " is not known to this release; start a newer slotkeeper");
    }
}
