package io.slotkeeper.transfer.rdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Iterates over a listpack, the compact encoding of small collections. Each element is a string or an integer. */
final class Listpack {
    private static final int HEADER_BYTES = 6;
    private static final int END = 0xff;

    private final byte[] bytes;
    private final RdbInput in;
    /** The current element if it is an integer. */
    private long integer;
    /** The length of the current element if it is a string, else -1. */
    private int textLength;

    private int textStart;
    /** The size of the current element without its back length. */
    private int size;

    Listpack(byte[] bytes) throws RdbFormatException {
        if (bytes.length <= HEADER_BYTES || (bytes[bytes.length - 1] & 0xff) != END) {
            throw damaged();
        }
        this.bytes = bytes;
        this.in = new RdbInput(bytes, HEADER_BYTES, bytes.length - 1);
    }

    /** Returns a copy with the given {@link ListpackPadding}; empty if the listpack already has it. */
    static Optional<byte[]> repadded(byte[] bytes, boolean padded) throws RdbFormatException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int copied = 0;
        for (Listpack elements = new Listpack(bytes); elements.hasNext(); ) {
            int start = (int) elements.in.position();
            elements.next();
            int backLength = start + elements.size;
            boolean affected = elements.size == (1 << 14) - 1 || elements.size == (1 << 21) - 1;
            if (affected && padded != (bytes[backLength] == 0)) {
                // The padded form begins with 00 ff where the compact form has 7f.
                out.write(bytes, copied, backLength - copied);
                out.writeBytes(padded ? new byte[] {0, -1} : new byte[] {0x7f});
                copied = backLength + (padded ? 1 : 2);
            }
        }
        if (copied == 0) {
            return Optional.empty();
        }
        out.write(bytes, copied, bytes.length - copied);
        byte[] repadded = out.toByteArray();
        Crc64.putLittleEndian(repadded.length, repadded, 0, Integer.BYTES);
        return Optional.of(repadded);
    }

    boolean hasNext() {
        return in.position() < bytes.length - 1;
    }

    private void next() throws RdbFormatException {
        try {
            advance();
        } catch (IOException e) {
            // Replace the message: its positions are relative to the listpack and would mislead.
            RdbFormatException damaged = damaged();
            damaged.initCause(e);
            throw damaged;
        }
    }

    /** Returns the next element; an integer is returned in decimal. */
    byte[] nextText() throws RdbFormatException {
        next();
        if (textLength < 0) {
            return Long.toString(integer).getBytes(StandardCharsets.US_ASCII);
        }
        return Arrays.copyOfRange(bytes, textStart, textStart + textLength);
    }

    long nextInteger() throws RdbFormatException {
        next();
        if (textLength >= 0) {
            throw damaged();
        }
        return integer;
    }

    private void advance() throws IOException {
        long start = in.position();
        int first = in.read();
        textLength = -1;
        if (first < 0x80) {
            integer = first;
        } else if (first < 0xc0) {
            text(first & 0x3f);
        } else if (first < 0xe0) {
            int thirteenBits = (first & 0x1f) << Byte.SIZE | in.read();
            integer = thirteenBits < 1 << 12 ? thirteenBits : thirteenBits - (1 << 13);
        } else if (first < 0xf0) {
            text((first & 0x0f) << Byte.SIZE | in.read());
        } else {
            switch (first) {
                case 0xf0 -> text((int) in.littleEndian(Integer.BYTES));
                case 0xf1 -> integer = in.littleEndian(2);
                case 0xf2 -> integer = in.littleEndian(3);
                case 0xf3 -> integer = in.littleEndian(4);
                case 0xf4 -> integer = in.littleEndian(8);
                default -> throw damaged();
            }
        }
        size = (int) (in.position() - start);
        in.skip(backLengthBytes());
    }

    private void text(int length) throws IOException {
        if (length < 0) {
            throw damaged();
        }
        textStart = (int) in.position();
        textLength = length;
        in.skip(length);
    }

    /** Each element ends with its own size, in 7 bits per byte. See {@link ListpackPadding} for the leading zero. */
    private int backLengthBytes() {
        int needed = (Integer.SIZE - Integer.numberOfLeadingZeros(size) + 6) / 7;
        return bytes[(int) in.position()] == 0 ? needed + 1 : needed;
    }

    private static RdbFormatException damaged() {
        return new RdbFormatException("the data is damaged: a listpack is malformed");
    }
}
