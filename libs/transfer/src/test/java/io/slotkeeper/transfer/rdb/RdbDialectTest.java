package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.payload;
import static io.slotkeeper.transfer.rdb.RdbSamples.METADATA;
import static io.slotkeeper.transfer.rdb.RdbSamples.stream;
import static io.slotkeeper.transfer.rdb.RdbSamples.ttlListpack;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RdbDialectTest {
    private static final RdbDialect REDIS_6 = new RdbDialect(9, 0, ListpackPadding.PADDED);
    private static final RdbDialect REDIS_7_0 = new RdbDialect(10, 0, ListpackPadding.PADDED);
    private static final RdbDialect REDIS_8_6 = new RdbDialect(13, 0, ListpackPadding.UNKNOWN);
    private static final RdbDialect REDIS_8_8 = new RdbDialect(14, 0, ListpackPadding.COMPACT);
    private static final RdbDialect VALKEY_9 = new RdbDialect(11, 80, ListpackPadding.COMPACT);
    private static final byte[] ONE_FIELD = bytes(0x80, 0, 0, 0, 1);

    @ParameterizedTest
    @CsvSource({
        "5.0.14, , 9, 0, PADDED",
        "6.2.6, , 9, 0, PADDED",
        "7.0.15, , 10, 0, PADDED",
        "7.2.4, , 11, 0, UNKNOWN",
        "7.4.0, , 12, 0, UNKNOWN",
        "8.4.1, , 12, 0, UNKNOWN",
        "8.6.0, , 13, 0, UNKNOWN",
        "8.8.0, , 14, 0, COMPACT",
        "8.10.0, , 15, 0, COMPACT",
        "255.255.255, , 15, 0, COMPACT",
        "7.2.4, 7.2.5, 11, 0, UNKNOWN",
        "7.2.4, 8.1.3, 11, 0, UNKNOWN",
        "7.2.4, 9.0.0, 11, 80, UNKNOWN",
        "7.2.4, 9.1.0, 11, 80, COMPACT",
        "7.2.4, 10.0.0, 11, 81, COMPACT"
    })
    void theDialectFollowsTheRelease(
            String redis, String valkey, int redisVersion, int valkeyVersion, ListpackPadding padding) {
        String info = "# Server\r\nredis_version:" + redis + "\r\n"
                + (valkey == null ? "" : "valkey_version:" + valkey + "\r\n");

        assertThat(RdbDialect.of(info)).isEqualTo(new RdbDialect(redisVersion, valkeyVersion, padding));
    }

    @Test
    void infoWithoutAVersionIsRefused() {
        assertThatThrownBy(() -> RdbDialect.of("# Server\r\n")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aMixedClusterLoadsWhatAllItsServersLoad() {
        assertThat(REDIS_8_8.commonWith(VALKEY_9)).isEqualTo(new RdbDialect(11, 0, ListpackPadding.COMPACT));
        assertThat(VALKEY_9.commonWith(VALKEY_9)).isEqualTo(VALKEY_9);
        assertThat(REDIS_7_0.commonWith(VALKEY_9).padding()).isEqualTo(ListpackPadding.UNKNOWN);
    }

    @Test
    void aKnownEncodingIsNotCopied() {
        byte[] reply = payload(80, 0, "v");

        assertThat(VALKEY_9.adapt(reply)).isSameAs(reply).isEqualTo(payload(80, 0, "v"));
        assertThat(REDIS_8_8.adapt(reply)).isSameAs(reply).isEqualTo(payload(6, 0, "v"));
    }

    @Test
    void aStreamGetsTheNewestEncodingThatIsLoaded() {
        byte[] newest = payload(14, 27, stream(5, true, false));

        assertThat(REDIS_8_6.adapt(newest)).isEqualTo(payload(13, 26, stream(4, true, false)));
        assertThat(VALKEY_9.adapt(newest)).isEqualTo(payload(11, 21, stream(3, false, false)));
        assertThat(REDIS_7_0.adapt(newest)).isEqualTo(payload(10, 19, stream(2, false, false)));
        assertThat(REDIS_6.adapt(newest)).isEqualTo(payload(9, 15, stream(1, false, false)));
    }

    @Test
    void keyMetadataSurvivesAConversion() {
        assertThat(REDIS_8_6.adapt(payload(14, METADATA, 27, stream(5, false, false))))
                .isEqualTo(payload(13, METADATA, 26, stream(4, false, false)));
    }

    @Test
    void everyRedisEncodingOfFieldTtlsIsConvertedForValkey() {
        byte[] expected = payload(80, 22, ONE_FIELD, "f", "5", 40L);

        assertThat(VALKEY_9.adapt(payload(12, 22, 1, 40, "f", "5"))).isEqualTo(expected);
        assertThat(VALKEY_9.adapt(payload(12, 23, ttlListpack(40)))).isEqualTo(expected);
        assertThat(VALKEY_9.adapt(payload(12, 24, 30L, 1, 11, "f", "5"))).isEqualTo(expected);
        assertThat(VALKEY_9.adapt(payload(12, 25, 40L, ttlListpack(40)))).isEqualTo(expected);
    }

    @Test
    void fieldTtlsOfValkeyStayWithinTheRangeOfRedis() throws IOException {
        assertThat(REDIS_8_8.adapt(payload(80, 22, 1, "f", "v", 0L)))
                .isEqualTo(payload(12, 24, 1L, ONE_FIELD, 1, "f", "v"));

        RdbKey distant = key("VALKEY080", true, 22, "k", 1, "f", "v", Long.MAX_VALUE);
        assertThat(REDIS_8_8.adapt(distant.payload()))
                .isEqualTo(payload(12, 24, HashFields.LATEST_IN_REDIS, ONE_FIELD, 1, "f", "v"));
        assertThat(REDIS_8_8.loss(distant)).hasValue("the part of hash field TTLs beyond the year 4199");
        assertThat(VALKEY_9.loss(distant)).isEmpty();
    }

    @Test
    void aHashWithoutAnyTtlLeftBecomesAPlainHash() throws IOException {
        RdbKey key = key("REDIS0012", true, 25, "k", 40L, ttlListpack(0));

        assertThat(REDIS_7_0.obstacle(key)).isEmpty();
        assertThat(REDIS_7_0.adapt(key.payload())).isEqualTo(payload(6, 4, ONE_FIELD, "f", "5"));
    }

    @Test
    void obstaclesAreFoundWithoutPayloads() throws IOException {
        assertObstacle(REDIS_7_0, "hashes with field TTLs need Redis 7.4 or Valkey 9", 25, "k", 40L, ttlListpack(40));
        assertObstacle(VALKEY_9, "keys with module metadata need Redis 8.6", METADATA, 0, "k", "v");
        assertObstacle(REDIS_8_6, "arrays need Redis 8.8", 28, "k", RdbSamples.ARRAY);
        assertObstacle(
                REDIS_8_6, "streams with entries released by XNACK need Redis 8.8", 27, "k", stream(5, false, true));
    }

    private static void assertObstacle(RdbDialect dialect, String obstacle, Object... record) throws IOException {
        RdbKey key = key("REDIS0014", false, record);
        assertThat(dialect.obstacle(key)).hasValue(obstacle);
        assertThat(REDIS_8_8.obstacle(key)).isEmpty();
        byte[] payload = key("REDIS0014", true, record).payload();
        assertThat(dialect.adapt(payload.clone())).isEqualTo(payload);
    }

    @Test
    void onlyProducerStateThatIsDroppedIsALoss() throws IOException {
        RdbKey used = key("REDIS0014", false, 27, "k", stream(5, true, false));

        assertThat(VALKEY_9.loss(used)).hasValue("the deduplication state of idempotent stream producers");
        assertThat(REDIS_8_6.loss(used)).isEmpty();
        assertThat(VALKEY_9.loss(key("REDIS0014", false, 27, "k", stream(5, false, false))))
                .isEmpty();
    }

    @Test
    void aListpackGetsThePaddingOfTheTarget() {
        byte[] padded = listWithLongElement(bytes(0, 0xff, 0xff));
        byte[] compact = listWithLongElement(bytes(0x7f, 0xff));

        assertThat(REDIS_8_8.adapt(padded)).isEqualTo(compact);
        assertThat(REDIS_7_0.adapt(compact)).isEqualTo(padded);
        assertThat(REDIS_7_0.adapt(padded)).isSameAs(padded);
        assertThat(REDIS_8_6.adapt(compact)).isSameAs(compact);
    }

    private static byte[] listWithLongElement(byte[] backLength) {
        int sizeLow = 6 + backLength.length;
        byte[] element = bytes(0xf0, 0xfa, 0x3f, 0, 0, new byte[16_378], backLength);
        return payload(10, 18, 1, 2, bytes(0x80, 0, 0, 0x40, sizeLow), bytes(sizeLow, 0x40, 0, 0, 1, 0), element, 0xff);
    }

    @Test
    void unknownPayloadsStayUnchanged() {
        byte[] unknownType = payload(15, 31, "v");
        byte[] longerStream = payload(15, 27, stream(5, false, false), 1);

        assertThat(VALKEY_9.adapt(unknownType.clone())).isEqualTo(unknownType);
        assertThat(VALKEY_9.adapt(longerStream.clone())).isEqualTo(longerStream);
        assertThat(VALKEY_9.adapt(new byte[0])).isEmpty();
    }

    private static RdbKey key(String magic, boolean payloads, Object... record) throws IOException {
        return RdbBytes.keys(RdbBytes.rdb(magic, record), payloads).get(0);
    }
}
