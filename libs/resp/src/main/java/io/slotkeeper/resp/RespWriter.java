package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes RESP commands and replies. It writes into its own array, because a buffer class would check bounds for each
 * of the many appended bytes. Not thread-safe.
 */
public final class RespWriter {

    private byte[] bytes;
    private int length;

    public RespWriter() {
        this(512);
    }

    /**
     * Creates a writer.
     *
     * @param capacity the expected number of bytes
     */
    public RespWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the encoded start of a command, for reuse: the array length, which includes the name, and the name. */
    public static byte[] commandPrefix(int arguments, String name) {
        return new RespWriter(64).arrayHeader(arguments).bulkString(bytes(name)).toArray();
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** Clears the writer and keeps its array. */
    public RespWriter clear() {
        length = 0;
        return this;
    }

    /** Appends a whole command. */
    public RespWriter command(String... arguments) {
        arrayHeader(arguments.length);
        for (String bulkString : arguments) {
            bulkString(bytes(bulkString));
        }
        return this;
    }

    /** Appends a whole command. */
    public RespWriter command(byte[]... arguments) {
        arrayHeader(arguments.length);
        for (byte[] bulkString : arguments) {
            bulkString(bulkString);
        }
        return this;
    }

    /** Appends the header of an array with this many elements. */
    public RespWriter arrayHeader(int arguments) {
        return number('*', arguments);
    }

    /** Appends one bulk string. */
    public RespWriter bulkString(byte[] bulkString) {
        return bulkStringHeader(bulkString.length)
                .raw(bulkString, 0, bulkString.length)
                .lineBreak();
    }

    /** Appends the header of a bulk string. The caller appends the content and the CRLF. */
    public RespWriter bulkStringHeader(long contentLength) {
        return number('$', contentLength);
    }

    /** Appends a line that consists of a RESP type byte and the given text. */
    public RespWriter line(char type, String rest) {
        return raw(new byte[] {(byte) type})
                .raw(rest.getBytes(StandardCharsets.ISO_8859_1))
                .lineBreak();
    }

    /** Appends bytes unchanged. */
    public RespWriter raw(byte[] from, int at, int count) {
        reserve(count);
        System.arraycopy(from, at, bytes, length, count);
        length += count;
        return this;
    }

    public RespWriter raw(byte[] from) {
        return raw(from, 0, from.length);
    }

    /** Appends a line with a RESP type byte and a non-negative number, usually a length. */
    public RespWriter number(char type, long number) {
        if (number > Integer.MAX_VALUE) {
            return line(type, Long.toString(number));
        }
        // Use an int: without C2, each division of a long is a call into the JVM.
        int rest = (int) number;
        int digits = 1;
        for (long bound = 10; bound <= rest; bound *= 10) {
            digits++;
        }
        reserve(1 + digits);
        bytes[length] = (byte) type;
        for (int place = digits; place > 0; place--, rest /= 10) {
            bytes[length + place] = (byte) ('0' + rest % 10);
        }
        length += 1 + digits;
        return lineBreak();
    }

    private RespWriter lineBreak() {
        reserve(2);
        bytes[length++] = '\r';
        bytes[length++] = '\n';
        return this;
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, 2 * bytes.length));
        }
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, length);
    }

    /** Returns the backing array without copying it. Only the first {@link #length()} bytes are valid. */
    public byte[] array() {
        return bytes;
    }

    /** Returns the number of bytes written. */
    public int length() {
        return length;
    }
}
