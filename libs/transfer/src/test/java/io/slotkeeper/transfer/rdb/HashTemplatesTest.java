package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.ascii;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.keys;
import static io.slotkeeper.transfer.rdb.RdbBytes.listpack;
import static io.slotkeeper.transfer.rdb.RdbBytes.payload;
import static io.slotkeeper.transfer.rdb.RdbBytes.rdb;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The inputs are built from the format's description. No Redis 8.10 has written them. */
class HashTemplatesTest {
    private static final byte[] TEMPLATE_7 = bytes(242, 7, 2, "age", "name");
    private static final byte[] NAMES = bytes(1, 2, "age", "name");
    private static final byte[] PACKED_NAMES = bytes(0, listpack(2, 0x83, ascii("age"), 4, 0x84, ascii("name"), 5));
    private static final byte[] PACKED_VALUES = listpack(3, 7, 1, 42, 1, 0x83, ascii("Ada"), 4);
    private static final byte[] PLAIN = bytes(4, 2, "age", "42", "name", "Ada");

    private static final List<byte[]> DUMPED = List.of(
            bytes(29, NAMES, PACKED_VALUES),
            bytes(29, PACKED_NAMES, PACKED_VALUES),
            bytes(31, NAMES, "42", "Ada"),
            bytes(31, PACKED_NAMES, 0xc0, 42, "Ada"));

    @Test
    void everyEncodingIsReadAsAPlainHash() throws IOException {
        byte[] file = rdb(
                "REDIS0015",
                bytes(242, 3, 1, "other"),
                TEMPLATE_7,
                bytes(29, "a", PACKED_NAMES, PACKED_VALUES),
                bytes(30, "b", PACKED_VALUES),
                bytes(31, "c", NAMES, "42", "Ada"),
                bytes(252, 5000L, 32, "d", 7, 0xc0, 42, "Ada"));

        List<RdbKey> keys = keys(file, true);

        assertThat(keys).allSatisfy(key -> assertThat(key.payload()).isEqualTo(payload(6, PLAIN)));
        assertThat(keys).extracting(RdbKey::expiresAtMillis).containsExactly(0L, 0L, 0L, 5000L);
        assertThat(keys(file, false)).hasSize(4).allSatisfy(key -> {
            assertThat(key.payload()).isEmpty();
            assertThat(RdbDialect.of("redis_version:6.2.0").obstacle(key)).isEmpty();
        });
    }

    @Test
    void keyMetadataStaysWithItsKey() throws IOException {
        byte[] metadata = bytes(243, 1, 1, 2, 3, 4, 2, 5, 0);

        List<RdbKey> keys = keys(rdb("REDIS0015", TEMPLATE_7, metadata, 30, "a", PACKED_VALUES, 0, "b", "text"), true);

        assertThat(keys.get(0).payload()).isEqualTo(payload(13, metadata, PLAIN));
        assertThat(keys.get(1).payload()).isEqualTo(payload(6, 0, "text"));
    }

    @Test
    void aDumpedHashIsConvertedOnlyForServersWithoutTemplates() {
        for (byte[] value : DUMPED) {
            byte[] dumped = payload(15, value);
            assertThat(RdbDialect.of("redis_version:8.10.0").adapt(dumped)).isSameAs(dumped);
            assertThat(RdbDialect.of("redis_version:8.8.0").adapt(dumped)).isEqualTo(payload(6, PLAIN));
            assertThat(RdbDialect.of("valkey_version:9.1.0").adapt(dumped)).isEqualTo(payload(6, PLAIN));
        }
    }

    @Test
    void inconsistentTemplatesAreRefused() {
        assertRefused("undefined template 7", "REDIS0015", 30, "a", PACKED_VALUES);
        assertRefused("second hash template with ID 7", "REDIS0015", TEMPLATE_7, TEMPLATE_7);
        assertRefused("1 fields and 2 values", "REDIS0015", 242, 7, 1, "age", 30, "a", PACKED_VALUES);
        assertRefused("0 fields", "REDIS0015", 31, "a", 1, 0);
        assertRefused("template of format 2", "REDIS0015", 31, "a", 2);
        assertRefused("opcode 242", "VALKEY080", TEMPLATE_7);
    }

    private static void assertRefused(String message, String magic, Object... records) {
        assertThatThrownBy(() -> keys(rdb(magic, records), true))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining(message);
    }
}
