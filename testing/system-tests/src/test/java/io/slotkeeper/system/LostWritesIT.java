package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.protocol.AgentCommand.DelaySyncs;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;

/** A replica misses writes and is promoted. The writes come back where the operator asks for them. */
@ExtendWith(PrintLogs.class)
class LostWritesIT implements PrintLogs.Source {
    @TempDir
    Path directory;

    private SystemCluster cluster;
    private ShardFixture shard;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesComeBackFromTheBacklogAndFromTheAof(boolean standalone) throws IOException {
        assumeTrue(RedisBinary.find().major() >= 7, "this server has no functions");
        assumeTrue(ClusterChecks.redisCliInstalled(), "requires redis-cli");
        SystemOptions options = standalone
                ? SystemOptions.ofGroups("lost-writes-group", List.of("orders"), 1)
                : SystemOptions.of("lost-writes-cluster", 1, 1);
        cluster = SystemCluster.start(options.withAppendFsync("always")
                .inOneJvm()
                .withCoordinatorFlags("--lease=5s", "--failover-min-interval=0s"));
        shard = new ShardFixture(cluster, standalone ? "orders" : "s1");

        shard.awaitFirstLease();
        loseAndApply(
                "fence:",
                primary ->
                        assertThat(cluster.cli("failover", shard.id()).code()).isZero());
        loseAndApply("crash:", primary -> {
            String successor = cluster.replicas(shard.id()).get(0);
            cluster.server(primary).close();
            if (!standalone) {
                awaitDelayedSyncs(successor);
            }
        });
    }

    /** In a cluster, a former primary that restarts before this point syncs at once, and its record is incomplete. */
    private void awaitDelayedSyncs(String successor) {
        Await.asserted(SOON, () -> {
            try (RedisProbe probe = cluster.probe(successor)) {
                assertThat(probe.config(SyncGuard.SETTING)).isEqualTo(Integer.toString(DelaySyncs.SECONDS));
            }
        });
    }

    private void loseAndApply(String prefix, Consumer<String> fault) throws IOException {
        String former = shard.primary();
        String successor = cluster.replicas(shard.id()).get(0);
        Function<String, String> key = name -> shard.key(prefix + name);
        List.of("counter", "changed", "deleted", "revived")
                .forEach(name -> shard.command(former, "SET", key.apply(name), "1"));
        Await.asserted(
                SOON,
                () -> assertThat(shard.command(successor, "FUNCTION", "LIST").toString())
                        .contains("slotkeeper"));
        cluster.awaitReplicated(shard.id());

        shard.dropLink(successor);
        List.of("counter", "changed", "revived").forEach(name -> shard.command(former, "INCR", key.apply(name)));
        shard.command(former, "DEL", key.apply("deleted"));
        shard.command(former, "RPUSH", key.apply("list"), "a", "\033[2J");
        shard.command(former, "XADD", key.apply("stream"), "*", "field", "value");
        shard.command(former, "SET", key.apply("expiring"), "1", "EX", "1000");
        shard.command(
                former,
                "EVAL",
                "redis.call('SET', KEYS[1], 1) return redis.call('SET', KEYS[2], 1)",
                "2",
                key.apply("first"),
                key.apply("second"));
        fault.accept(former);
        Await.until(
                SOON, () -> "a failover", () -> shard.primary().equals(successor) && shard.acceptsWrites(successor));
        shard.restoreLink(successor);
        List.of("changed", "second").forEach(name -> shard.command(successor, "SET", key.apply(name), "newer"));
        shard.command(successor, "DEL", key.apply("revived"));
        shard.heal();
        Await.asserted(SOON, () -> assertThat(cluster.cli("status").out()).contains("lost-writes"));

        assertThat(lostWrites("show").out()).contains("a \\x1b[2J").doesNotContain("incomplete");
        // A record from the AOF may begin with replicated writes of the earlier round, so each pattern has the prefix.
        assertThat(lostWrites("export", "--match=*" + prefix + "list")
                        .out()
                        .lines()
                        .map(Rest::parse))
                .satisfiesExactly(
                        write -> assertThat(write.path("command"))
                                .extracting(JsonNode::asText)
                                .containsExactly("RPUSH", key.apply("list"), "a", "\\x1b[2J"),
                        value -> assertThat(value.path("type").asText()).isEqualTo("list"));
        String match = "--match=*" + prefix + "*";
        CommandResult compared = lostWrites("apply", "--yes", match);
        assertThat(compared.code()).isOne();
        assertThat(compared.out()).contains("now:   string newer", "Keys restored: 0;", "left alone: 9.");
        assertThat(lostWrites("apply", "--dry-run", match, "--overwrite=*").out())
                .contains("Keys to restore: 9;");
        assertThat(lostWrites("apply", "--overwrite=*").code())
                .as("without a confirmation")
                .isOne();
        assertThat(shard.command(successor, "GET", key.apply("counter"))).isEqualTo("1");

        assertThat(lostWrites("apply", "--yes", match, "--prefix=lost:").out()).contains("copied: 8;");
        assertThat(shard.command(successor, "GET", "lost:" + key.apply("changed")))
                .isEqualTo("2");
        assertThat(shard.command(successor, "XLEN", "lost:" + key.apply("stream")))
                .isEqualTo(1L);
        assertThat(lostWrites("apply", "--yes", match, "--overwrite=*first").code())
                .as("half of a script")
                .isOne();
        assertThat(shard.command(successor, "EXISTS", key.apply("revived"), key.apply("first")))
                .isEqualTo(0L);

        assertThat(lostWrites("apply", "--yes", match, "--overwrite=*deleted", "--overwrite=*expiring")
                        .code())
                .isZero();
        assertThat(Stream.of("counter", "changed", "second")
                        .map(name -> shard.command(successor, "GET", key.apply(name))))
                .containsExactly("1", "newer", "newer");
        assertThat(shard.command(successor, "EXISTS", key.apply("deleted"))).isEqualTo(0L);
        assertThat((Long) shard.command(successor, "TTL", key.apply("expiring")))
                .isBetween(800L, 1000L);

        pipeExport(successor, "*" + prefix + "counter");
        assertThat(shard.command(successor, "GET", key.apply("counter"))).isEqualTo("2");

        assertThat(lostWrites("discard", "--yes").code()).isZero();
        Await.asserted(SOON, () -> assertThat(cluster.cli("status").out()).doesNotContain("lost-writes"));
    }

    /** Sends the export of one key to a server, with {@code redis-cli --pipe}. */
    private void pipeExport(String agent, String pattern) throws IOException {
        List<String> command = SlotkeeperJvm.command(List.of());
        command.addAll(List.of("lost-writes", "export", "--latest", "--resp", "--match=" + pattern));
        command.add("--coordinator=" + cluster.rest().base());
        HostAndPort address = cluster.server(agent).address();
        List<Process> pipeline = ProcessBuilder.startPipeline(List.of(
                new ProcessBuilder(command).redirectError(Redirect.DISCARD),
                ClusterChecks.redisCli(
                        cluster,
                        List.of("-h", address.getHost(), "-p", Integer.toString(address.getPort()), "--pipe"))));
        assertThat(pipeline.get(1).getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("errors: 0");
        assertThat(pipeline)
                .allSatisfy(process ->
                        assertThat(process.onExit().join().exitValue()).isZero());
    }

    private CommandResult lostWrites(String command, String... flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("lost-writes", command, "--latest"));
        arguments.addAll(List.of(flags));
        return cluster.cli(arguments.toArray(String[]::new));
    }
}
