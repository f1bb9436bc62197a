package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes what Redis and its clients say to each other. In an array of its own: a buffer checks every byte that is appended, and there are
 * many. For one thread.
 */
public final class RespWriter {

    private byte[] bytes;
    private int length;

    public RespWriter() {
        this(512);
    }

    /** @param capacity bytes that are likely to come */
    public RespWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The beginning of a command that always has the same one: how many words follow, and its name. */
    public static byte[] beginning(int words, String name) {
        return new RespWriter(64).begin(words).word(bytes(name)).toArray();
    }

    public boolean isEmpty() {
        return length == 0;
    }

    /** Begins anew, in the same array. */
    public RespWriter clear() {
        length = 0;
        return this;
    }

    /** Appends a whole command. */
    public RespWriter command(String... words) {
        begin(words.length);
        for (String word : words) {
            word(bytes(word));
        }
        return this;
    }

    /** Appends a whole command. */
    public RespWriter command(byte[]... words) {
        begin(words.length);
        for (byte[] word : words) {
            word(word);
        }
        return this;
    }

    /** Begins a command of so many words. */
    public RespWriter begin(int words) {
        return number('*', words);
    }

    /** Appends one word. */
    public RespWriter word(byte[] word) {
        return beginWord(word.length).raw(word, 0, word.length).lineBreak();
    }

    /** Begins a word whose bytes are appended by the caller, with the line break after them. */
    public RespWriter beginWord(long wordLength) {
        return number('$', wordLength);
    }

    /** Appends a line: a sign that tells what it is, and the rest. */
    public RespWriter line(char sign, String rest) {
        return raw(new byte[] {(byte) sign})
                .raw(rest.getBytes(StandardCharsets.ISO_8859_1))
                .lineBreak();
    }

    /** Appends bytes as they are. */
    public RespWriter raw(byte[] from, int at, int count) {
        reserve(count);
        System.arraycopy(from, at, bytes, length, count);
        length += count;
        return this;
    }

    public RespWriter raw(byte[] from) {
        return raw(from, 0, from.length);
    }

    /** Appends a line with a number that is not negative: mostly how much of something follows. */
    public RespWriter number(char sign, long number) {
        if (number > Integer.MAX_VALUE) {
            return line(sign, Long.toString(number));
        }
        // Without the optimising compiler each division of a long is a call into the JVM.
        int rest = (int) number;
        int digits = 1;
        for (long bound = 10; bound <= rest; bound *= 10) {
            digits++;
        }
        reserve(1 + digits);
        bytes[length] = (byte) sign;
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

    /** Where the bytes are, with room behind them: for those who copy them themselves. */
    public byte[] array() {
        return bytes;
    }

    /** How many bytes there are. */
    public int length() {
        return length;
    }
}
