package io.slotkeeper.core.codec;

/**
 * Thrown for bytes that neither this release nor an earlier one could have written. The file or message that contains
 * them is unusable.
 */
public class MalformedEncodingException extends RuntimeException {
    public MalformedEncodingException(String message) {
        super(message);
    }

    public MalformedEncodingException(String message, Throwable cause) {
        super(message, cause);
    }
}
