package io.slotkeeper.transfer.rdb;

import java.io.IOException;

/** Writes a converted payload. The content runs twice, first to measure it, so that only one array of the exact size is allocated. */
final class PayloadWriter {
    private static final int COUNT_BYTES = 1 + Integer.BYTES;

    interface Content {
        void writeTo(PayloadWriter out) throws IOException;
    }

    private final byte[] source;
    /** Null while measuring. */
    private final byte[] target;

    private long size;

    private PayloadWriter(byte[] source, byte[] target) {
        this.source = source;
        this.target = target;
    }

    /**
     * Returns the sealed payload.
     *
     * @param source the payload that {@link #copy} reads
     */
    static byte[] write(byte[] source, int version, Content content) throws IOException {
        PayloadWriter measured = new PayloadWriter(source, null);
        content.writeTo(measured);
        if (measured.size > RdbInput.MAX_ARRAY) {
            throw new RdbFormatException("the converted value has more than 2 GiB");
        }
        byte[] payload = new byte[(int) measured.size + DumpPayload.TRAILER];
        content.writeTo(new PayloadWriter(source, payload));
        DumpPayload.seal(payload, version);
        return payload;
    }

    void put(int value) {
        if (target != null) {
            target[(int) size] = (byte) value;
        }
        size++;
    }

    void put(byte[] bytes) {
        put(bytes, 0, bytes.length);
    }

    private void put(byte[] bytes, int from, int to) {
        if (target != null) {
            System.arraycopy(bytes, from, target, (int) size, to - from);
        }
        size += to - from;
    }

    /** Copies a range of the source payload. */
    void copy(long from, long to) {
        put(source, (int) from, (int) to);
    }

    void text(byte[] text) {
        length(text.length);
        put(text);
    }

    void millis(long value) {
        if (target != null) {
            Crc64.putLittleEndian(value, target, (int) size, Long.BYTES);
        }
        size += Long.BYTES;
    }

    /** Writes a number that is not negative in the length encoding. */
    void length(long value) {
        if (value < 1 << 6) {
            put((int) value);
        } else if (value < 1 << 14) {
            bigEndian(1 << 14 | value, 2);
        } else if (value < 1L << 32) {
            put(RdbInput.LENGTH_32);
            bigEndian(value, Integer.BYTES);
        } else {
            put(RdbInput.LENGTH_64);
            bigEndian(value, Long.BYTES);
        }
    }

    /** Leaves room for a count that is only known later, and returns its position for {@link #fillCount}. */
    long reserveCount() {
        size += COUNT_BYTES;
        return size - COUNT_BYTES;
    }

    void fillCount(long position, long count) {
        long end = size;
        size = position;
        put(RdbInput.LENGTH_32);
        bigEndian(count, Integer.BYTES);
        size = end;
    }

    private void bigEndian(long value, int bytes) {
        for (int i = bytes - 1; i >= 0; i--) {
            put((int) (value >>> (Byte.SIZE * i)));
        }
    }
}
