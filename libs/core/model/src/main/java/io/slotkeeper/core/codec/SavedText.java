package io.slotkeeper.core.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Decodes text files as editors and shells save them: as UTF-8, unless a leading byte-order mark indicates another
 * encoding. The byte-order mark is removed.
 */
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
        Charset charset = charset(bytes);
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw new MalformedEncodingException("it contains NUL bytes and may be UTF-16; save it as UTF-8 text");
            }
            return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new MalformedEncodingException("it is not valid " + charset + " text; save it as UTF-8 text", e);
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
