package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.ascii;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.keys;
import static io.slotkeeper.transfer.rdb.RdbBytes.payload;
import static io.slotkeeper.transfer.rdb.RdbBytes.rdb;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorOutputStream;
import org.junit.jupiter.api.Test;

/** Tests the formats of Valkey 9.2 with constructed files. */
class Valkey92Test {
    private static final byte[] PATHS = bytes(2, "a/b", 2, "f", "1", "g", "2", "", 1, "h", "3");
    private static final byte[] FILE = rdb("VALKEY081", 23, "tree", PATHS, 0, "plain", "v");

    @Test
    void aPathHashKeepsItsValueAndOtherKeysStayPortable() throws IOException {
        List<RdbKey> keys = keys(FILE, true);

        assertThat(keys).extracting(RdbKey::payload).containsExactly(payload(81, 23, PATHS), payload(6, 0, "v"));
    }

    @Test
    void onlyValkey92LoadsAPathHash() throws IOException {
        RdbKey tree = keys(FILE, false).get(0);

        assertThat(RdbDialect.of("valkey_version:9.2.0").obstacle(tree)).isEmpty();
        assertThat(RdbDialect.of("valkey_version:9.1.0").obstacle(tree)).contains("path hashes need Valkey 9.2");
        assertThat(RdbDialect.of("redis_version:8.8.0").obstacle(tree)).contains("path hashes need Valkey 9.2");
    }

    @Test
    void anUnknownTypeIsNamedWithItsVersion() {
        assertThatThrownBy(() -> keys(rdb("VALKEY082", 24, "k", "v"), false))
                .hasMessageContaining("type 24 of RDB version 82");
    }

    @Test
    void aCompressedFileIsRead() throws IOException {
        assertThat(keys(compressed(1), true)).extracting(RdbKey::name).containsExactly(ascii("tree"), ascii("plain"));
    }

    @Test
    void aDamagedCompressedFileIsRefused() throws IOException {
        byte[] file = compressed(1);
        byte[] truncated = Arrays.copyOf(file, file.length - 2);
        file[file.length - 1] ^= 1;

        assertThatThrownBy(() -> keys(truncated, false)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> keys(file, false)).isInstanceOf(IOException.class);
    }

    @Test
    void anUnknownCodecIsNamed() {
        assertThatThrownBy(() -> keys(compressed(2), false)).hasMessageContaining("codec 2");
    }

    private static byte[] compressed(int codec) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        try (OutputStream out = new FramedLZ4CompressorOutputStream(frame)) {
            out.write(FILE);
        }
        return bytes(ascii("VCS"), 1, codec, 0, 1, frame.toByteArray());
    }
}
