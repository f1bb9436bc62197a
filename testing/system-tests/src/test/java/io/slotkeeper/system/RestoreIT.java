package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.RedisClusterClient;
import software.amazon.awssdk.core.sync.RequestBody;

/** Recovery paths of backup and restore, on a cluster of two shards that each test leaves empty. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreIT {
    private static final String RESTORE_MARKER = "slotkeeper:restore";

    private SystemCluster cluster;
    private RedisClusterClient redis;
    private Path temporary;
    private String backup;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(SystemOptions.of("restore", 2, 0).inOneJvm());
        redis = cluster.clusterClient();
        // The backlog counts towards maxmemory, and Valkey's default is 10 MB.
        atPrimaries("CONFIG", "SET", "repl-backlog-size", "1mb");
    }

    @BeforeEach
    void empty(@TempDir Path directory) {
        temporary = directory;
        backup = directory.resolve("backup").toString();
        atPrimaries("CONFIG", "SET", "maxmemory", "0");
        atPrimaries("FLUSHALL");
    }

    @AfterAll
    void stop() {
        redis.close();
        cluster.close();
    }

    private void atPrimaries(String... command) {
        cluster.shards().forEach(shard -> at(shard, command));
    }

    private Object at(String shard, String... command) {
        try (RedisProbe probe = cluster.probe(cluster.primary(shard))) {
            return probe.command(command);
        }
    }

    private long keyCount() {
        return cluster.shards().stream()
                .mapToLong(shard -> (Long) at(shard, "DBSIZE"))
                .sum();
    }

    /** Writes values that cannot be compressed. */
    private void fill(int keys, int bytes) {
        Random random = new Random(1);
        for (int i = 0; i < keys; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            redis.set(("key" + i).getBytes(StandardCharsets.UTF_8), value);
        }
    }

    private CommandResult succeed(String... arguments) {
        CommandResult result = cluster.cli(arguments);
        assertThat(result.code()).as(result.toString()).isZero();
        return result;
    }

    private String fail(String... arguments) {
        CommandResult result = cluster.cli(arguments);
        assertThat(result.code()).as(result.toString()).isEqualTo(1);
        return result.err();
    }

    /** An RDB of version 3 with one key. The prefix may hold an expiry time. */
    private String rdb(String file, String prefix, char key, char value) throws IOException {
        String content = "REDIS0003\376\000" + prefix + "\000\001" + key + "\001" + value + "\377";
        return Files.writeString(temporary.resolve(file), content, StandardCharsets.ISO_8859_1)
                .toString();
    }

    @Test
    void shardOptionRevivesNoDeletedKeyOfAnotherShard() {
        fill(200, 10);
        Object lost = at("s1", "DBSIZE");
        succeed("backup", "--to", backup);
        atPrimaries("FLUSHALL");

        succeed("restore", backup, "--shard=s1");
        assertThat(at("s1", "DBSIZE")).isEqualTo(lost);
        assertThat(at("s2", "DBSIZE")).isEqualTo(0L);

        succeed("restore", backup, "--slots=8192-16383");
        assertThat(keyCount()).isEqualTo(200);
    }

    @Test
    void existingKeysAreNotCountedTwiceAgainstMaxmemory() {
        fill(200, 100_000);
        succeed("backup", "--to", backup);
        atPrimaries("CONFIG", "SET", "maxmemory", "19mb");
        redis.del("key1");

        JsonNode result = succeed("restore", backup, "--resume", "-ojson").json();

        assertThat(result.path("restored").asInt()).isEqualTo(1);
        assertThat(result.path("present").asInt()).isEqualTo(199);
    }

    @Test
    void tooSmallMaxmemoryOfTheBackupIsRefusedBeforeTheFirstChange() throws IOException {
        fill(100, 100_000);
        succeed("backup", "--to", backup);
        atPrimaries("FLUSHALL");
        declareInManifest("settings", "maxmemory", "5mb");

        assertThat(fail("restore", backup, "--dry-run")).contains("--skip-setting maxmemory");
        assertThat(fail("restore", backup)).contains("Nothing was restored", "--force");
        assertThat(keyCount()).isZero();

        succeed("restore", backup, "--skip-setting=maxmemory");
        assertThat(keyCount()).isEqualTo(100);
        assertThat(at("s1", "CONFIG", "GET", "maxmemory")).isEqualTo(List.of("maxmemory", "0"));
    }

    @Test
    void userThatTheServersRefuseFailsTheRestore() throws IOException {
        fill(10, 10);
        succeed("backup", "--to", backup);
        atPrimaries("FLUSHALL");
        declareInManifest("users", "odd", "on nopass +no-such-command");

        assertThat(fail("restore", backup)).contains("Nothing was restored", "refuses the user 'odd'");
        assertThat(keyCount()).isZero();

        assertThat(fail("restore", backup, "--force")).contains("user 'odd' was not restored");
        assertThat(keyCount()).isEqualTo(10);
    }

    private void declareInManifest(String kind, String name, String value) throws IOException {
        Path file = Path.of(backup, "manifest.json");
        JsonNode manifest = Json.parse(Files.readString(file));
        ((ObjectNode) manifest.path("declared").path(kind)).put(name, value);
        Files.writeString(file, manifest.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--resume", "--match=*"})
    void interruptedRestoreContinuesWithItsOwnBackupAndDeclarations(String flag) throws IOException {
        String user = flag.replaceAll("[^a-z]", "");
        // These values are small in the RDB and large in memory, so the restore passes its checks and then fills a
        // node.
        IntStream.range(0, 200).forEach(i -> redis.set("key" + i, "x".repeat(200_000)));
        succeed("backup", "--to", backup);
        declareInManifest("users", user, "on nopass +ping");
        atPrimaries("FLUSHALL");
        atPrimaries("CONFIG", "SET", "maxmemory", "12mb");
        assertThat(fail("restore", backup)).contains("The restore stopped after", "--resume");
        atPrimaries("CONFIG", "SET", "maxmemory", "0");
        assertThat(redis.exists(RESTORE_MARKER)).isTrue();

        assertThat(fail("restore", rdb("other.rdb", "", 'a', '1'), "--resume")).contains("a different backup");
        succeed("restore", backup, flag);

        assertThat(keyCount()).isEqualTo(200);
        assertThat(at("s1", "ACL", "USERS").toString()).contains(user);
    }

    @Test
    void severalFilesAreRestoredUnlessTheyShareAKey() throws IOException {
        String first = rdb("first.rdb", "", 'a', '1');
        assertThat(fail("restore", first, rdb("again.rdb", "", 'a', '2'))).contains("1 keys occur in more than one");
        assertThat(keyCount()).isZero();

        succeed("restore", first, rdb("second.rdb", "", 'b', '2'));

        assertThat(List.of(redis.get("a"), redis.get("b"))).containsExactly("1", "2");
    }

    @Test
    void expiredKeyIsNotCountedAndReplacesNothing() throws IOException {
        redis.set("a", "live");

        JsonNode result = succeed(
                        "restore", rdb("old.rdb", "\375\001\000\000\000", 'a', '1'), "--match=*", "--replace", "-ojson")
                .json();

        assertThat(result.path("restored").asInt()).isZero();
        assertThat(result.path("expired").asInt()).isEqualTo(1);
        assertThat(redis.get("a")).isEqualTo("live");
    }

    @Test
    void backupOfAnUnfinishedImportPrunesNothing() throws IOException {
        Path older = Files.createDirectories(Path.of(backup, "2020-01-01T00-00-00Z"));
        succeed("backup", "--to", older.toString());
        redis.set("slotkeeper:import", "{}");

        assertThat(succeed("backup", "--to", backup, "--keep=1").err()).contains("an import had not finished");

        assertThat(older.resolve("manifest.json")).exists();
    }

    @Test
    void theLastBackupBeforeAFlushIsKeptUntilItIsReleased() {
        fill(200, 10);
        String good = backup + "/2020-01-01T00-00-00Z";
        succeed("backup", "--to", good);
        atPrimaries("FLUSHALL");

        assertThat(succeed("backup", "--to", backup, "--keep=1").err()).contains("the keys fell from 200 to 0", good);

        assertThat(CommandRun.of("backup", "list", backup).out())
                .containsPattern("2020-01-01T00-00-00Z .* 200 .* held")
                .contains("suspect");
        assertThat(cluster.history(0))
                .anyMatch(event -> event.path("code").asText().equals("BACKUP_SUSPECT"));
        assertThat(fail("restore", backup)).contains("Using the newest of 2 backups", good, "Nothing was restored");
        assertThat(succeed("restore", backup, "--yes").out()).startsWith("0 keys restored");
        assertThat(succeed("restore", good).out()).startsWith("200 keys restored");

        assertThat(CommandRun.of("backup", "release", backup, "2020-01-01T00-00-00Z")
                        .code())
                .isZero();
        succeed("backup", "--to", backup, "--keep=1");
        assertThat(Path.of(good)).doesNotExist();
    }

    @Test
    void jsonOutputHasNoPasswordHash() throws IOException {
        Path password = Files.writeString(temporary.resolve("password"), "made-up");
        succeed("users", "set", "secretive", "--rules=+ping", "--password-file=" + password);

        assertThat(succeed("backup", "--to", backup, "-ojson").out())
                .contains("secretive")
                .doesNotContainPattern("#[0-9a-f]{64}");
        assertThat(Path.of(backup, "manifest.json")).content().containsPattern("#[0-9a-f]{64}");
    }

    @Test
    @Tag("long")
    void objectStorageHoldsASeriesOfBackups() throws IOException {
        try (S3Server s3 = new S3Server(Files.createDirectory(temporary.resolve("s3")))) {
            String series = "s3://" + S3Server.BUCKET + "/nightly";
            succeedWith(s3, "backup", "--to", series + "/2020-01-01T00-00-00Z");
            leaveKilledBackup(s3, "nightly/2020-01-02T00-00-00Z/");
            // Each shard needs several parts.
            fill(40, 1 << 20);
            byte[] saved = redis.get("key7".getBytes(StandardCharsets.UTF_8));

            succeedWith(s3, "backup", "--to", series, "--keep=1");

            List<String> keys = s3.keys("nightly/");
            assertThat(keys).hasSize(3).noneMatch(key -> key.contains("2020-"));
            assertThat(s3.client()
                            .listMultipartUploads(list -> list.bucket(S3Server.BUCKET))
                            .uploads())
                    .isEmpty();
            assertThat(CommandRun.of(s3.environment(), "backup", "verify", series)
                            .out())
                    .contains("is intact: 40 keys");
            assertThat(CommandRun.of(
                                    s3.environment(), "backup", "verify", "s3://" + S3Server.BUCKET + "/" + keys.get(1))
                            .out())
                    .contains("in 1 RDB,");
            atPrimaries("FLUSHALL");
            succeedWith(s3, "restore", series);
            assertThat(keyCount()).isEqualTo(40);
            assertThat(redis.get("key7".getBytes(StandardCharsets.UTF_8))).isEqualTo(saved);
            assertRefusals(s3, series);
        }
    }

    private static void leaveKilledBackup(S3Server s3, String prefix) {
        s3.client()
                .putObject(
                        put -> put.bucket(S3Server.BUCKET).key(prefix + "unfinished"),
                        RequestBody.fromString("killed"));
        s3.client()
                .createMultipartUpload(create -> create.bucket(S3Server.BUCKET).key(prefix + "s1.rdb"));
    }

    private static void assertRefusals(S3Server s3, String series) {
        assertThat(CommandRun.of(s3.environment(), "backup", "--to", "s3://absent/x")
                        .err())
                .contains("the bucket absent does not exist");
        Map<String, String> wrongSecret = new HashMap<>(s3.environment());
        wrongSecret.put("AWS_SECRET_ACCESS_KEY", "wrong-secret");
        CommandRun refused = CommandRun.of(wrongSecret, "backup", "verify", series);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("HTTP 403").doesNotContain("wrong-secret");
    }

    private void succeedWith(S3Server s3, String... arguments) {
        Map<String, String> environment = new HashMap<>(s3.environment());
        environment.putAll(cluster.environment());
        CommandRun run = CommandRun.of(environment, arguments);
        assertThat(run.code()).as(run.toString()).isZero();
    }
}
