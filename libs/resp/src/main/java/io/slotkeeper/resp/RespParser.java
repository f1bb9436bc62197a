package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Splits a RESP stream, which arrives in chunks of any size, into lines and pieces of bulk strings. It does not nest arrays, keeps no bulk string, and
 * allocates nothing per token: a value may be larger than the heap, and a migration reads millions of replies.
 *
 * <pre>
 * *2\r\n    $5\r\n    hel          lo           \r\n        :7\r\n
 * LINE      LINE      BULK_PART    BULK_PART    BULK_END    LINE
 * </pre>
 *
 * <p>For one connection and one thread. Methods throw {@link IllegalArgumentException} for malformed input, after which the parser is unusable.
 */
public final class RespParser {
    /** What the last call of {@link #parse} has read. */
    public enum Token {
        /** No complete token yet. */
        NONE,
        /** An empty line, which a primary sends to keep a replication link alive. */
        BLANK,
        /** A line. If it is the length of a bulk string, and not -1, the string follows. */
        LINE,
        /** Content of a bulk string: all bytes that the call has consumed, at least one. */
        BULK_PART,
        /** The line break after a bulk string. */
        BULK_END
    }

    /** The limit that Redis applies to the lines it reads. */
    private static final int MAX_LINE_BYTES = 64 * 1024;

    /** More than any length that a server accepts. */
    private static final long MAX_LENGTH = 999_999_999_999L;

    private final int maxLineBytes;
    private Token token = Token.NONE;
    private byte[] line = new byte[32];
    private int lineLength;
    private long bulkLeft;
    private int lineBreakLeft;

    /** Accepts lines of up to 64 KiB. */
    public RespParser() {
        this(MAX_LINE_BYTES);
    }

    RespParser(int maxLineBytes) {
        this.maxLineBytes = maxLineBytes;
    }

    /** Reads up to the end of the next token or of the data, and returns that position. {@code from} must be less than the data's length. */
    public int parse(byte[] data, int from) {
        if (bulkLeft > 0) {
            int count = (int) Math.min(bulkLeft, data.length - from);
            bulkLeft -= count;
            token = Token.BULK_PART;
            return from + count;
        }
        return lineBreakLeft > 0 ? parseLineBreak(data, from) : parseLine(data, from);
    }

    private int parseLineBreak(byte[] data, int from) {
        int at = from;
        while (lineBreakLeft > 0 && at < data.length) {
            if (data[at++] != (lineBreakLeft-- == 2 ? '\r' : '\n')) {
                throw new IllegalArgumentException("a bulk string is longer than announced");
            }
        }
        token = lineBreakLeft == 0 ? Token.BULK_END : Token.NONE;
        return at;
    }

    private int parseLine(byte[] data, int from) {
        if (token != Token.NONE) {
            token = Token.NONE;
            lineLength = 0;
        }
        for (int at = from; at < data.length; at++) {
            if (data[at] == '\n') {
                endLine();
                return at + 1;
            }
            if (lineLength == maxLineBytes) {
                throw new IllegalArgumentException("a line is longer than " + maxLineBytes + " bytes");
            }
            if (lineLength == line.length) {
                line = Arrays.copyOf(line, 2 * line.length);
            }
            line[lineLength++] = data[at];
        }
        return data.length;
    }

    private void endLine() {
        if (lineLength > 0 && line[--lineLength] != '\r') {
            throw new IllegalArgumentException("a line does not end with CRLF");
        }
        token = lineLength == 0 ? Token.BLANK : Token.LINE;
        if (kind() == '$') {
            long length = length();
            bulkLeft = Math.max(0, length);
            lineBreakLeft = length < 0 ? 0 : 2;
        }
    }

    public Token token() {
        return token;
    }

    /** Returns the first character of the current line, even before its end has arrived; 0 if it is blank so far. */
    public char kind() {
        return lineLength == 0 || (lineLength == 1 && line[0] == '\r') ? 0 : (char) (line[0] & 0xff);
    }

    public boolean isError() {
        return kind() == '-';
    }

    /** Returns the line without its first character. */
    public byte[] bytes() {
        return Arrays.copyOfRange(line, 1, lineLength);
    }

    /** Returns the line without its first character, decoded as UTF-8. */
    public String text() {
        return new String(line, 1, lineLength - 1, StandardCharsets.UTF_8);
    }

    /** Returns the integer that the line holds. */
    public long number() {
        boolean negative = lineLength > 1 && line[1] == '-';
        int at = negative ? 2 : 1;
        long number = 0;
        do {
            int digit = at < lineLength ? line[at] - '0' : -1;
            if (digit < 0 || digit > 9 || number > Long.MAX_VALUE / 10 || 10 * number + digit < 0) {
                throw new IllegalArgumentException("a number is malformed");
            }
            number = 10 * number + digit;
        } while (++at < lineLength);
        return negative ? -number : number;
    }

    /** Returns the length of the bulk string or array that the line begins; -1 for nil. */
    public long length() {
        long length = number();
        if (length < -1 || length > MAX_LENGTH) {
            throw new IllegalArgumentException("a length is out of range");
        }
        return length;
    }

    /** Returns how many bytes of the current bulk string are still to come. */
    public long bulkLeft() {
        return bulkLeft;
    }
}
