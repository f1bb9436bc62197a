package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.ascii;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.keys;
import static io.slotkeeper.transfer.rdb.RdbBytes.payload;
import static io.slotkeeper.transfer.rdb.RdbBytes.rdb;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the records around the values of an RDB, and the bytes that may follow its end. */
class RdbFileTest {
    private static final byte[] KEY = bytes(0, "k", "v");
    private static final String MARKER = "0123456789abcdef0123456789abcdef01234567";

    @Test
    void keyMetadataGoesIntoThePayloadOfItsKey() throws IOException {
        byte[] file = rdb("REDIS0014", 252, 5000L, RdbSamples.METADATA, KEY, 0, "plain", "w");

        List<RdbKey> keys = keys(file, true);

        assertThat(keys.get(0).name()).isEqualTo(ascii("k"));
        assertThat(keys.get(0).expiresAtMillis()).isEqualTo(5000);
        assertThat(keys.get(0).payload()).isEqualTo(payload(13, RdbSamples.METADATA, 0, "v"));
        assertThat(keys.get(1).payload()).isEqualTo(payload(6, 0, "w"));
        assertThat(keys(file, false)).hasSize(2);
    }

    @Test
    void aPortablePayloadKeepsTheVersionThatItsMetadataNeeds() {
        assertThat(DumpPayload.portable(payload(14, RdbSamples.METADATA, 0, "v")))
                .isEqualTo(payload(13, RdbSamples.METADATA, 0, "v"));
        assertThat(DumpPayload.portable(payload(14, 243, 9))).isEqualTo(payload(14, 243, 9));
    }

    @Test
    void moduleValuesAndMandatoryMetadataNeedAModule() throws IOException {
        byte[] file = rdb(
                "REDIS0014",
                KEY,
                RdbSamples.METADATA,
                KEY,
                RdbSamples.MANDATORY_METADATA,
                KEY,
                7,
                "m",
                RdbSamples.MODULE);

        assertThat(keys(file, false)).extracting(RdbKey::needsModule).containsExactly(false, false, true, true);
    }

    @Test
    void checksumsBeginWithVersion5() throws IOException {
        for (int version = 1; version <= 4; version++) {
            assertThat(keys(bytes(ascii("REDIS000" + version), KEY, 255), true)).hasSize(1);
        }
        assertThatThrownBy(() -> keys(bytes(ascii("REDIS0005"), KEY, 255), true))
                .hasMessageContaining("the data is truncated");
    }

    @Test
    void anExpiryTimeOfZeroOrBelowHasPassed() throws IOException {
        byte[] file = rdb("REDIS0009", 252, 0L, KEY, 252, -5L, KEY, 253, 0, 0, 0, 0, KEY, 253, 0, 0, 0, 0x80, KEY);

        assertThat(keys(file, false)).hasSize(4).allMatch(key -> key.expiresAtMillis() == 1 && key.isExpiredAt(1000));
    }

    @Test
    void aKeyExpiresAtItsTime() throws IOException {
        List<RdbKey> keys = keys(rdb("REDIS0009", 253, 5, 0, 0, 0, KEY, KEY), false);

        assertThat(keys.get(0).isExpiredAt(4999)).isFalse();
        assertThat(keys.get(0).isExpiredAt(5000)).isTrue();
        assertThat(keys.get(1).isExpiredAt(Long.MAX_VALUE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aof-base", "aof-preamble"})
    void theBaseOfAnAofIsRecognized(String field) throws IOException {
        assertThat(isAofBase(250, field, 0xc0, 1)).isTrue();
        assertThat(isAofBase(250, field, "1")).isTrue();
        assertThat(isAofBase(250, field, 0xc0, 0, 250, "other", "1")).isFalse();
    }

    private static boolean isAofBase(Object... fields) throws IOException {
        RdbReader reader = new RdbReader(new ByteArrayInputStream(rdb("REDIS0010", fields)), false);
        assertThat(reader.next()).isEmpty();
        return reader.isAofBase();
    }

    @Test
    void theMarkerOfADisklessSyncMayFollow() throws IOException {
        assertThat(followedBy(MARKER)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n", "#TS:1700000000\r\n*1\r\n", "*", "*3\r", "#TS:17"})
    void commandsAfterTheEndMeanAnAof(String rest) {
        assertThatThrownBy(() -> followedBy(rest)).isInstanceOf(AofException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "*x", "REDIS0010", "0123456789abcdef", MARKER + "0"})
    void otherBytesAfterTheEndAreDamage(String rest) {
        assertThatThrownBy(() -> followedBy(rest)).isExactlyInstanceOf(RdbFormatException.class);
    }

    private static List<RdbKey> followedBy(String rest) throws IOException {
        return keys(bytes(rdb("REDIS0010", KEY), ascii(rest)), false);
    }

    @Test
    void nextDoesNotWaitForBytesAfterTheEnd() throws IOException {
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        RdbReader reader =
                new RdbReader(new SequenceInputStream(new ByteArrayInputStream(rdb("REDIS0010", KEY)), closed), true);

        assertThat(reader.next()).isPresent();
        assertThat(reader.next()).isEmpty();
    }
}
