package io.slotkeeper.core.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The text of a file as editors and shells save it: UTF-8, or whatever a byte-order mark at its beginning says. The mark is no part
 * of the text.
 */
public final class SavedText {
    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /**
     * Decodes a whole file.
     *
     * @throws MalformedEncodingException if it is neither; the message says what to do and nothing of the content
     */
    public static String decode(byte[] bytes) {
        Charset charset = charset(bytes);
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw new MalformedEncodingException("it holds zero bytes, as UTF-16 does; save it as text in UTF-8");
            }
            return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new MalformedEncodingException("it is no text in " + charset + "; save it as text in UTF-8", e);
        }
    }

    private static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : ((bytes[0] & 0xff) << 8) | (bytes[1] & 0xff);
        return switch (first) {
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.UTF_8;
        };
    }
}
