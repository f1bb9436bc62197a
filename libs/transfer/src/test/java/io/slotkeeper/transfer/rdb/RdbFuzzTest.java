package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.proptest.Generators.booleans;
import static io.slotkeeper.proptest.Generators.byteArrays;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.oneOf;
import static io.slotkeeper.transfer.rdb.RdbBytes.blob;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.keys;
import static io.slotkeeper.transfer.rdb.RdbBytes.listpack;
import static io.slotkeeper.transfer.rdb.RdbBytes.rdb;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.slotkeeper.proptest.Input;
import io.slotkeeper.proptest.Property;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Reads generated files with a valid header and checksum, but arbitrary records. Unlike the damaged files of
 * {@link RdbDamageTest}, some of them are accepted, and their payloads are then converted for other servers.
 */
class RdbFuzzTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final List<String> HEADERS =
            List.of("REDIS0004", "REDIS0009", "REDIS0012", "REDIS0014", "VALKEY080");

    private static final List<RdbDialect> DIALECTS = List.of(
            new RdbDialect(9, 0, ListpackPadding.PADDED),
            new RdbDialect(13, 0, ListpackPadding.UNKNOWN),
            new RdbDialect(11, 80, ListpackPadding.COMPACT));

    /** Lengths that are negative, too large for an array, or far larger than the file. */
    private static final List<byte[]> LONG_LENGTHS = List.of(
            bytes(0x80, 0x7f, 0xff, 0xff, 0xff), bytes(0x80, 0x02, 0, 0, 0), bytes(0x81, -1L), bytes(0x81, 0x7fL));

    @Test
    void anyFileIsReadOrRefusedWithoutALargeAllocation() {
        Property.check(5000, input -> {
            byte[] records = bytes();
            for (int left = input.draw("records", ints(1, 2)); left > 0; left--) {
                records = bytes(records, record(input));
            }
            byte[] file = rdb(input.draw("header", oneOf(HEADERS)), records);
            boolean payloads = input.draw("payloads", booleans());

            long before = THREADS.getCurrentThreadAllocatedBytes();
            read(file, payloads);
            assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(16L << 20);
        });
    }

    private static void read(byte[] file, boolean payloads) throws IOException {
        List<RdbKey> keys;
        try {
            keys = keys(file, payloads);
        } catch (RdbFormatException e) {
            assertThat(e.getMessage()).isNotBlank();
            return;
        }
        if (payloads) {
            keys.forEach(key -> DIALECTS.forEach(
                    dialect -> assertThat(dialect.adapt(key.payload())).isNotEmpty()));
        }
    }

    /** Returns a key of any type or a record with any opcode, with arbitrary parts as its content. */
    private static byte[] record(Input input) {
        byte[] record = input.draw("is key", booleans())
                ? bytes(input.draw("type", ints(0, 30)), "key")
                : bytes(input.draw("opcode", ints(240, 255)));
        for (int left = input.draw("parts", ints(1, 6)); left > 0; left--) {
            record = bytes(record, part(input));
        }
        return record;
    }

    private static byte[] part(Input input) {
        byte[] noise = input.draw("noise", byteArrays(0, 12));
        int small = input.draw("number", ints(0, 5));
        return input.draw(
                "part",
                oneOf(List.of(
                        bytes(small),
                        bytes((long) small),
                        noise,
                        blob(noise),
                        listpack(small, noise),
                        bytes(0xc3, noise.length, small, noise),
                        bytes(0xc3, noise.length, LONG_LENGTHS.get(1), noise),
                        LONG_LENGTHS.get(small % LONG_LENGTHS.size()))));
    }
}
