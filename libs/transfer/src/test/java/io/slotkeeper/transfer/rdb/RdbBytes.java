package io.slotkeeper.transfer.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Builds RDB files and payloads from parts: an Integer is one byte, a Long is 8 bytes, and a String is a short RDB string. */
final class RdbBytes {
    private RdbBytes() {}

    static byte[] bytes(Object... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object part : parts) {
            switch (part) {
                case Integer value -> out.write(value);
                case Long value -> {
                    byte[] wide = new byte[Long.BYTES];
                    Crc64.putLittleEndian(value, wide, 0, wide.length);
                    out.writeBytes(wide);
                }
                case String text -> out.writeBytes(blob(ascii(text)));
                default -> out.writeBytes((byte[]) part);
            }
        }
        return out.toByteArray();
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The parts as one RDB string of less than 64 bytes. */
    static byte[] blob(Object... parts) {
        byte[] content = bytes(parts);
        return bytes(content.length, content);
    }

    /** A listpack as an RDB string, from elements that are already encoded. */
    static byte[] listpack(int count, Object... elements) {
        byte[] content = bytes(elements);
        return blob(content.length + 7, 0, 0, 0, count, 0, content, 0xff);
    }

    static byte[] rdb(String magic, Object... records) {
        byte[] body = bytes(ascii(magic), bytes(records), 0xff);
        return bytes(body, Crc64.update(0, body, 0, body.length));
    }

    static byte[] payload(int version, Object... parts) {
        byte[] content = bytes(parts);
        byte[] payload = Arrays.copyOf(content, content.length + DumpPayload.TRAILER);
        DumpPayload.seal(payload, version);
        return payload;
    }

    static List<RdbKey> keys(byte[] file, boolean payloads) throws IOException {
        RdbReader reader = new RdbReader(new ByteArrayInputStream(file), payloads);
        List<RdbKey> keys = new ArrayList<>();
        for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
            keys.add(next.get());
        }
        reader.requireEndOfFile();
        return keys;
    }
}
