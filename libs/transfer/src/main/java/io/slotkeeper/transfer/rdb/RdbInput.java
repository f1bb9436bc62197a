package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decodes the lengths and strings of an RDB, computes its checksum, and records the bytes of a value on request.
 *
 * <p>A length in the input is never trusted: memory is allocated only as the bytes arrive.
 */
final class RdbInput {
    /** The longest array that a JVM allocates, minus room for the trailer of a payload. */
    static final int MAX_ARRAY = Integer.MAX_VALUE - 64;

    static final int LENGTH_32 = 0x80;
    static final int LENGTH_64 = 0x81;

    private static final int BUFFER = 1 << 16;
    private static final int SIX_BITS = 0x3f;
    private static final int ENCODED = 3;
    private static final int LZF = 3;
    /** The heap that an array in a list needs beyond its content. */
    private static final int ARRAY_OVERHEAD = 24;
    /**
     * The size limit of a value. Joining chunks needs twice their size, so a larger value would cause an
     * OutOfMemoryError.
     */
    private static final long MAX_VALUE =
            Math.min(MAX_ARRAY, Runtime.getRuntime().maxMemory() / 2);
    /** Limit for strings that are decoded, such as key names. It leaves room for the compressed form. */
    private static final long MAX_TEXT = MAX_VALUE / 2;

    private final InputStream in;
    private final byte[] buffer;
    private int at;
    private int end;
    /** The number of bytes that preceded the content of the buffer. */
    private long bufferOffset;

    private long checksum;
    /** The checksum covers the buffer up to this index. */
    private int summed;

    /** Null unless bytes are being recorded. */
    private ByteChunks recording;
    /** The recording covers the buffer up to this index. */
    private int recorded;

    RdbInput(InputStream in) {
        this.in = in;
        this.buffer = new byte[BUFFER];
    }

    /** Reads a range of an array without copying it. {@link #position()} is the index in that array. */
    RdbInput(byte[] bytes, int from, int to) {
        this.in = InputStream.nullInputStream();
        this.buffer = bytes;
        this.at = from;
        this.summed = to;
        this.end = to;
    }

    /** Returns the number of bytes read so far. */
    long position() {
        return bufferOffset + at;
    }

    /** Appends all bytes that are read until {@link #stopRecording()} to the chunks. */
    void startRecording(ByteChunks chunks) {
        recording = chunks;
        recorded = at;
    }

    void stopRecording() throws RdbFormatException {
        flushRecording();
        recording = null;
    }

    private void flushRecording() throws RdbFormatException {
        if (recording != null) {
            if (recording.size() + at - recorded > MAX_VALUE) {
                throw tooLarge("a value", MAX_VALUE);
            }
            recording.add(buffer, recorded, at);
            recorded = at;
        }
    }

    int read() throws IOException {
        if (at == end) {
            fill();
        }
        return buffer[at++] & 0xff;
    }

    void skip(long count) throws IOException {
        long left = count;
        while (left > end - at) {
            left -= end - at;
            at = end;
            fill();
        }
        at += (int) left;
    }

    byte[] read(int count) throws IOException {
        if (count <= end - at) {
            at += count;
            return Arrays.copyOfRange(buffer, at - count, at);
        }
        ByteChunks chunks = new ByteChunks();
        while (chunks.size() < count) {
            if (at == end) {
                fill();
            }
            int now = (int) Math.min(count - chunks.size(), end - at);
            chunks.add(buffer, at, at + now);
            at += now;
        }
        return chunks.drain(0);
    }

    /** Reads until the input ends or the limit is reached. */
    byte[] readAtMost(int limit) throws IOException {
        byte[] bytes = new byte[limit];
        int count = 0;
        while (count < limit && (at < end || tryFill())) {
            bytes[count++] = buffer[at++];
        }
        return Arrays.copyOf(bytes, count);
    }

    private void fill() throws IOException {
        if (!tryFill()) {
            throw new RdbFormatException("the data is truncated after " + bufferOffset + " bytes");
        }
    }

    private boolean tryFill() throws IOException {
        sum();
        flushRecording();
        bufferOffset += end;
        at = 0;
        summed = 0;
        recorded = 0;
        end = Math.max(0, in.read(buffer));
        return end > 0;
    }

    private void sum() {
        checksum = Crc64.update(checksum, buffer, summed, at);
        summed = at;
    }

    /** Returns the checksum of all bytes that were read from the stream so far. */
    long checksum() {
        sum();
        return checksum;
    }

    /** Reads a signed little-endian integer of 1 to 8 bytes. */
    long littleEndian(int bytes) throws IOException {
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (long) read() << (Byte.SIZE * i);
        }
        int unused = Long.SIZE - Byte.SIZE * bytes;
        return value << unused >> unused;
    }

    /** Reads a number in the length encoding that may use all 64 bits, such as a part of a stream ID. */
    long number() throws IOException {
        return number(read());
    }

    /** Reads a length or a count, which is never negative. */
    long length() throws IOException {
        return length(read());
    }

    private long length(int first) throws IOException {
        long length = number(first);
        if (length < 0) {
            throw damaged("a length of " + Long.toUnsignedString(length));
        }
        return length;
    }

    private long number(int first) throws IOException {
        return switch (first >> 6) {
            case 0 -> first & SIX_BITS;
            case 1 -> (long) (first & SIX_BITS) << Byte.SIZE | read();
            default ->
                switch (first) {
                    case LENGTH_32 -> bigEndian(Integer.BYTES);
                    case LENGTH_64 -> bigEndian(Long.BYTES);
                    default -> throw damaged("a length that begins with " + first);
                };
        };
    }

    private long bigEndian(int bytes) throws IOException {
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value = value << Byte.SIZE | read();
        }
        return value;
    }

    /** Skips a string, which may be stored as an integer or compressed, and returns its uncompressed size. */
    long skipText() throws IOException {
        int first = read();
        int encoding = first & SIX_BITS;
        if (first >> 6 != ENCODED || encoding < LZF) {
            long length = first >> 6 == ENCODED ? 1L << encoding : length(first);
            skip(length);
            return length;
        }
        if (encoding != LZF) {
            throw damaged("a string of encoding " + first);
        }
        long compressed = length();
        long length = length();
        skip(compressed);
        return length;
    }

    /** Reads and decodes a string. */
    byte[] text() throws IOException {
        int first = read();
        int encoding = first & SIX_BITS;
        if (first >> 6 != ENCODED) {
            return read(textLength(length(first)));
        }
        if (encoding < LZF) {
            return Long.toString(littleEndian(1 << encoding)).getBytes(StandardCharsets.US_ASCII);
        }
        if (encoding != LZF) {
            throw damaged("a string of encoding " + first);
        }
        int compressed = textLength(length());
        int length = textLength(length());
        return Lzf.decompress(read(compressed), length)
                .orElseThrow(() -> damaged("a string that cannot be decompressed"));
    }

    /** Reads and decodes several strings, which together have the size limit of one. */
    List<byte[]> texts(long count) throws IOException {
        List<byte[]> texts = new ArrayList<>();
        long size = 0;
        for (long left = count; left > 0; left--) {
            byte[] text = text();
            size += text.length + ARRAY_OVERHEAD;
            if (size > MAX_TEXT) {
                throw tooLarge("a value", MAX_TEXT);
            }
            texts.add(text);
        }
        return texts;
    }

    private int textLength(long length) throws RdbFormatException {
        if (length > MAX_TEXT) {
            throw tooLarge("a string", MAX_TEXT);
        }
        return (int) length;
    }

    private RdbFormatException tooLarge(String what, long limit) {
        return new RdbFormatException("the data is damaged, or the Java heap is too small for it: " + what + " at byte "
                + position() + " has more than " + (limit >> 20) + " MiB");
    }

    RdbFormatException damaged(String what) {
        return new RdbFormatException("the data is damaged: " + what + " at byte " + position());
    }

    /** Decompresses LZF, which RDBs use for strings. */
    static final class Lzf {
        private static final int BYTE = 0xff;
        private static final int MAX_LITERAL = 32;
        private static final int LONG_COPY = 7;
        /** The longest back reference has 3 bytes and yields 264. */
        private static final int MAX_EXPANSION = 88;

        private Lzf() {}

        /** Returns the decompressed bytes, or empty if the input does not decompress to exactly this length. */
        static Optional<byte[]> decompress(byte[] in, int length) {
            if (length > (long) in.length * MAX_EXPANSION) {
                return Optional.empty();
            }
            byte[] out = new byte[length];
            int at = 0;
            int done = 0;
            while (at < in.length) {
                int control = in[at++] & BYTE;
                if (control < MAX_LITERAL) {
                    int count = control + 1;
                    if (at + count > in.length || done + count > length) {
                        return Optional.empty();
                    }
                    System.arraycopy(in, at, out, done, count);
                    at += count;
                    done += count;
                    continue;
                }
                int count = control >> 5;
                if (at + (count == LONG_COPY ? 2 : 1) > in.length) {
                    return Optional.empty();
                }
                if (count == LONG_COPY) {
                    count += in[at++] & BYTE;
                }
                int from = done - ((control & 0x1f) << Byte.SIZE) - (in[at++] & BYTE) - 1;
                if (from < 0 || done + count + 2 > length) {
                    return Optional.empty();
                }
                // Copy byte by byte, because a back reference may overlap its own output.
                for (int i = 0; i < count + 2; i++) {
                    out[done++] = out[from++];
                }
            }
            return done == length ? Optional.of(out) : Optional.empty();
        }
    }
}
