package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.blob;
import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.RedisBinary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tests transferring values between all available servers in every direction, from an RDB and from {@code DUMP}. */
class RdbDialectIT {
    private static final Map<RedisBinary, SampleServer> SERVERS = new LinkedHashMap<>();
    private static final Map<RedisBinary, byte[]> FILES = new LinkedHashMap<>();

    static List<RedisBinary> binaries() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()))
                .distinct()
                .toList();
    }

    static Stream<Arguments> directions() {
        List<RedisBinary> binaries = binaries();
        return binaries.stream().flatMap(from -> binaries.stream().map(to -> Arguments.of(from, to)));
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        for (RedisBinary binary : binaries()) {
            SampleServer server = new SampleServer(binary, Files.createTempDirectory(directory, "server"));
            SERVERS.put(binary, server);
            server.fill();
            FILES.put(binary, server.save());
        }
    }

    @AfterAll
    static void stop() {
        SERVERS.values().forEach(SampleServer::close);
    }

    @ParameterizedTest
    @MethodSource("directions")
    void everyValueArrivesUnchangedOrHasAnObstacle(RedisBinary from, RedisBinary to) throws IOException {
        assumeTrue(SERVERS.size() > 1, "needs a second server: name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        SampleServer source = SERVERS.get(from);
        SampleServer target = SERVERS.get(to);
        RdbDialect dialect = target.dialect();
        RdbDialect common = dialect.commonWith(source.dialect());
        List<RdbKey> keys = RdbBytes.keys(FILES.get(from), true);
        List<RdbKey> withoutPayloads = RdbBytes.keys(FILES.get(from), false);
        for (int i = 0; i < keys.size(); i++) {
            String name = new String(keys.get(i).name(), StandardCharsets.US_ASCII);
            if (name.startsWith("padded") && dialect.padding() == ListpackPadding.UNKNOWN) {
                continue;
            }
            boolean refused = isRefused(name, target);
            assertThat(dialect.obstacle(withoutPayloads.get(i)).isPresent())
                    .as(name)
                    .isEqualTo(refused);
            assertThat(dialect.loss(withoutPayloads.get(i)).isPresent())
                    .as(name)
                    .isEqualTo(name.equals("idempotent") && dialect.redisVersion() < 13);
            for (byte[] payload : List.of(keys.get(i).payload(), source.dump(name))) {
                byte[] adapted = dialect.adapt(payload);
                if (refused) {
                    assertThatThrownBy(() -> target.restore("copy", adapted)).isInstanceOf(JedisDataException.class);
                } else {
                    target.restore("copy", adapted);
                    assertThat(target.describe("copy", common)).as(name).isEqualTo(source.describe(name, common));
                }
            }
        }
    }

    private static boolean isRefused(String key, SampleServer target) {
        return switch (key) {
            case "ttl-small", "ttl-large" -> !target.hasFieldTtls();
            case "released", "array" -> target.dialect().redisVersion() < 14;
            default -> false;
        };
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void encodingsOfRedis2AreRestored(RedisBinary binary) throws IOException {
        byte[] ziplist = blob(17, 0, 0, 0, 13, 0, 0, 0, 2, 0, bytes(0, "a"), bytes(3, "1"), 255);
        byte[] file = RdbBytes.rdb(
                "REDIS0007",
                bytes(9, "zipmap", blob(1, "a", 1, 0, (int) '1', 255)),
                bytes(13, "hash", ziplist),
                bytes(10, "list", ziplist),
                bytes(14, "quicklist", 1, ziplist),
                bytes(12, "zset", ziplist));
        SampleServer server = SERVERS.get(binary);
        Object hash = List.of(Map.of("a", "1"), List.of(-2L, -2L, -2L));
        List<Object> expected = List.of(hash, hash, List.of("a", "1"), List.of("a", "1"), List.of("a=1.0"));
        List<RdbKey> keys = RdbBytes.keys(file, true);
        for (int i = 0; i < expected.size(); i++) {
            server.restore("copy", server.dialect().adapt(keys.get(i).payload()));
            assertThat(server.describe("copy", server.dialect())).isEqualTo(expected.get(i));
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aHashWhoseFieldsHaveAllExpiredIsAccepted(RedisBinary binary) {
        SampleServer server = SERVERS.get(binary);
        assumeTrue(
                server.hasFieldTtls(), "needs Redis 7.4 or Valkey 9: name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        List<byte[]> payloads = List.of(
                RdbBytes.payload(80, 22, 1, "f", "v", 40L),
                RdbBytes.payload(12, 22, 1, 40, "f", "v"),
                RdbBytes.payload(12, 23, RdbSamples.ttlListpack(40)),
                RdbBytes.payload(12, 25, 40L, RdbSamples.ttlListpack(40)));

        payloads.forEach(payload -> server.restore("copy", server.dialect().adapt(payload)));
    }
}
