package io.slotkeeper.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.transfer.rdb.RdbInput.Lzf;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class RdbReaderTest {
    private static final int STRING_TYPE = 0;

    /** Returns an RDB with one key {@code k} that has a string value. */
    private static byte[] rdb(String magic, int type, boolean withChecksum) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(magic.getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(new byte[] {(byte) 254, 0, (byte) type, 1, 'k', 2, 'a', 'b', (byte) 255});
        byte[] sum = new byte[Long.BYTES];
        byte[] all = out.toByteArray();
        Crc64.putLittleEndian(withChecksum ? Crc64.update(0, all, 0, all.length) : 0, sum, 0, sum.length);
        out.writeBytes(sum);
        return out.toByteArray();
    }

    private static RdbKey read(byte[] rdb) throws IOException {
        RdbReader reader = new RdbReader(new ByteArrayInputStream(rdb), true);
        RdbKey key = reader.next().orElseThrow();
        assertThat(reader.next()).isEmpty();
        return key;
    }

    @Test
    void theChecksumMatchesThatOfRedis() {
        byte[] bytes = "123456789".getBytes(StandardCharsets.US_ASCII);
        assertThat(Crc64.update(0, bytes, 0, bytes.length)).isEqualTo(0xe9c6d914c4b8d9caL);
    }

    @Test
    void aPayloadNamesTheEarliestVersionThatKnowsItsType() throws IOException {
        for (String magic : new String[] {"REDIS0010", "REDIS0012", "VALKEY080"}) {
            RdbKey key = read(rdb(magic, STRING_TYPE, true));
            assertThat(key.name()).containsExactly('k');
            assertThat(key.payload()).startsWith(STRING_TYPE, 2, 'a', 'b', 6, 0).hasSize(14);
        }
    }

    @Test
    void anRdbWithoutChecksumIsRead() throws IOException {
        assertThat(read(rdb("REDIS0010", STRING_TYPE, false)).slot()).isEqualTo(7629);
    }

    @Test
    void damageIsFound() {
        byte[] rdb = rdb("REDIS0010", STRING_TYPE, true);
        byte[] changed = rdb.clone();
        changed[15]++;
        assertThatThrownBy(() -> read(changed)).hasMessageContaining("its checksum is wrong");
        assertThatThrownBy(() -> read(Arrays.copyOf(rdb, rdb.length - 9)))
                .hasMessageContaining("the data is truncated");
        assertThatThrownBy(() -> read("{\"format\":1}".getBytes(StandardCharsets.US_ASCII)))
                .hasMessageContaining("does not start with an RDB header");
    }

    @Test
    void anUnsupportedTypeIsNamed() {
        assertThatThrownBy(() -> read(rdb("REDIS0019", 99, true)))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("a value of type 99 of RDB version 19");
        assertThatThrownBy(() -> read(rdb("VALKEY080", 24, true)))
                .as("a type of Redis in an RDB of Valkey")
                .hasMessageContaining("type 24");
    }

    @Test
    void compressedStringsAreRead() {
        // The literal "ab", followed by seven bytes copied from two positions back.
        byte[] compressed = {1, 'a', 'b', (byte) 0xa0, 1};
        assertThat(Lzf.decompress(compressed, 9)).hasValue("ababababa".getBytes(StandardCharsets.US_ASCII));
        assertThat(Lzf.decompress(compressed, 8)).isEmpty();
        assertThat(Lzf.decompress(new byte[] {(byte) 0xa0, 9}, 7)).isEmpty();
        assertThat(Lzf.decompress(new byte[] {5, 'a'}, 6)).isEmpty();
    }
}
