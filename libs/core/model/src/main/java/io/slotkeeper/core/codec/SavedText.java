package io.slotkeeper.core.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Decodes a file as UTF-8, with or without a byte-order mark. */
public final class SavedText {
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private SavedText() {}

    /**
     * Decodes a whole file.
     *
     * @throws MalformedEncodingException if the file is not valid text. The message names the remedy and never quotes
     *     the content
     */
    public static String decode(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            if (text.indexOf('\0') >= 0) {
                throw new MalformedEncodingException("it contains NUL bytes and may be UTF-16; save it as UTF-8 text");
            }
            return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new MalformedEncodingException("it is not valid UTF-8 text; save it as UTF-8 text", e);
        }
    }
}
