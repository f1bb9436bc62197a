package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.proptest.Generators.booleans;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.oneOf;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.keys;
import static io.slotkeeper.transfer.rdb.RdbBytes.listpack;
import static io.slotkeeper.transfer.rdb.RdbBytes.payload;
import static io.slotkeeper.transfer.rdb.RdbBytes.rdb;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.management.ThreadMXBean;
import io.slotkeeper.proptest.Input;
import io.slotkeeper.proptest.Property;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests that damaged input causes an RdbFormatException, and that the reader allocates memory only in proportion to the
 * bytes that it has read.
 */
class RdbDamageTest {
    private static final int MIB = 1 << 20;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static final byte[] PAIR = listpack(2, 0x81, (int) 'a', 2, 5, 1);
    private static final List<byte[]> FILES = List.of(
            rdb(
                    "REDIS0014",
                    bytes(250, "aof-base", 0xc0, 0, 245, "code", 247, 1, 2, 2, 0, 254, 0, 251, 9, 1, 244, 1, 1, 0),
                    bytes(252, 5000L, 248, 3, RdbSamples.METADATA, 0, "string", "value"),
                    bytes(0, 0xc3, 5, 9, 1, (int) 'a', (int) 'b', 0xa0, 1, 0xc1, 1, 2),
                    bytes(3, "old scores", 2, "a", "1.5", "b", 254, 5, "scores", 1, "a", 0L),
                    bytes(16, "hash", PAIR, 17, "zset", PAIR, 20, "set", PAIR, 18, "list", 2, 2, PAIR, 1, "plain"),
                    bytes(24, "table", 99L, 1, 1, "f", "v", 25, "listpack", 99L, RdbSamples.ttlListpack(99)),
                    bytes(27, "stream", RdbSamples.stream(5, true, false)),
                    bytes(28, "array", RdbSamples.ARRAY, 7, "module", RdbSamples.MODULE)),
            rdb("VALKEY080", 243, "import", 1, 3, 5, 22, "hash", 2, "f", "v", 99L, "g", "w", -1L));

    private static final List<byte[]> LONG_LENGTHS = List.of(
            bytes(0x80, 0x7f, 0xff, 0, 0),
            bytes(0x80, 0x01, 0, 0, 0),
            bytes(0x81, -1L),
            bytes(0x81, 0x7fL),
            bytes(0xc3, 1, 0x80, 0x01, 0, 0, 0),
            bytes(0xf0, 0xff, 0xff, 0xff, 0x7f));

    @Test
    void aTruncatedFileIsRefused() throws IOException {
        for (byte[] file : FILES) {
            assertThat(keys(file, true)).isNotEmpty();
            for (int length = 0; length < file.length; length++) {
                byte[] truncated = Arrays.copyOf(file, length);
                assertThatThrownBy(() -> keys(truncated, true)).isInstanceOf(RdbFormatException.class);
            }
        }
    }

    @Test
    void aChangedFileIsRefusedWithoutALargeAllocation() {
        Property.check(3000, input -> {
            byte[] file = input.draw("file", oneOf(FILES));
            byte[] damaged = damage(input, file);
            boolean payloads = input.draw("payloads", booleans());
            input.assume(!Arrays.equals(damaged, file));
            long before = THREADS.getCurrentThreadAllocatedBytes();

            assertThrows(RdbFormatException.class, () -> keys(damaged, payloads));

            long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
            assertThat(allocated).isLessThan(8L * MIB);
        });
    }

    @Test
    void adaptingADamagedPayloadDoesNotThrow() throws IOException {
        List<byte[]> payloads = new ArrayList<>();
        for (byte[] file : FILES) {
            keys(file, true).forEach(key -> payloads.add(key.payload()));
        }
        List<RdbDialect> dialects = List.of(
                new RdbDialect(9, 0, ListpackPadding.PADDED),
                new RdbDialect(13, 0, ListpackPadding.UNKNOWN),
                new RdbDialect(11, 80, ListpackPadding.COMPACT));
        Property.check(3000, input -> {
            byte[] valid = input.draw("payload", oneOf(payloads));
            byte[] value = Arrays.copyOf(valid, valid.length - DumpPayload.TRAILER);
            byte[] damaged = payload(DumpPayload.version(valid), damage(input, value));

            assertThat(input.draw("dialect", oneOf(dialects)).adapt(damaged)).isNotEmpty();
        });
    }

    /** Replaces one byte with another byte, or with the encoding of a large length. */
    private static byte[] damage(Input input, byte[] valid) {
        int at = input.draw("position", ints(0, valid.length - 1));
        byte[] replacement = input.draw("long length", booleans())
                ? input.draw("length", oneOf(LONG_LENGTHS))
                : bytes(input.draw("byte", ints(0, 255)));
        return bytes(Arrays.copyOf(valid, at), replacement, Arrays.copyOfRange(valid, at + 1, valid.length));
    }

    @Test
    void aLargeValueAllocatesTwiceItsSize() throws IOException {
        byte[] value = new byte[9 * MIB];
        new Random(1).nextBytes(value);
        byte[] string = bytes(0x80, 0, 0x90, 0, 0, value);
        byte[] file = rdb("REDIS0010", 0, "large", string, 0, "small", "v");

        long before = THREADS.getCurrentThreadAllocatedBytes();
        List<RdbKey> keys = keys(file, true);
        long withPayloads = THREADS.getCurrentThreadAllocatedBytes();
        assertThat(keys(file, false)).hasSize(2);
        long withoutPayloads = THREADS.getCurrentThreadAllocatedBytes();

        assertThat(withPayloads - before).isLessThan(20L * MIB);
        assertThat(withoutPayloads - withPayloads).isLessThan(MIB);
        assertThat(Arrays.mismatch(keys.get(0).payload(), payload(6, 0, string)))
                .isEqualTo(-1);
        assertThat(keys.get(1).payload()).isEqualTo(payload(6, 0, "v"));
    }
}
