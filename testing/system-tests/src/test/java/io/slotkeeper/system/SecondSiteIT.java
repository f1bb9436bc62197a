package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.RedisDirectory;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.Impairment;
import io.slotkeeper.testkit.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two shards or groups in two sites, with 80 ms between them. Each site has its own coordinator. */
@Tag("faults")
@ExtendWith(PrintLogs.class)
@Tag("long")
class SecondSiteIT implements PrintLogs.Source {
    private static final List<String> MAIN = List.of("c1", "a1", "a3");
    private static final List<String> REMOTE = List.of("d1", "a2", "a4");
    private static final Duration ONE_WAY = Duration.ofMillis(40);

    private SystemCluster cluster;
    private JavaProcess standby;
    private List<ShardFixture> shards;
    private String standbyUrl;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterEach
    void stop() {
        if (standby != null) {
            standby.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void aSiteIsCutOffReplacedAndMovedBackTo(boolean standalone) {
        start(standalone);
        write(MAIN, "before", "kept");
        shards.forEach(shard -> cluster.awaitReplicated(shard.id()));

        cluster.network().cutBetween(hosts(MAIN), hosts(REMOTE));
        write(MAIN, "during", "lost");
        Await.asserted(SOON, () -> assertThat(cluster.cli("status").out()).contains("standby site: not ready"));
        Await.asserted(
                SOON,
                () -> assertThat(atStandby("site", "promote", "remote").err())
                        .contains(
                                "2 of the primaries cannot be reached",
                                "coordinators cannot be reached",
                                "Nothing was changed"));
        assertThat(shards).noneMatch(shard -> shard.acceptsWrites(nodeIn(REMOTE, shard)));
        assertSucceeded(atStandby("site", "promote", "remote", "--yes"));
        assertSucceeded(atStandby("site", "promote", "remote"));
        write(REMOTE, "after", "kept");

        cluster.network().heal();
        Await.until(
                SOON,
                () -> "the former primaries to stop",
                () -> shards.stream().noneMatch(shard -> shard.acceptsWrites(nodeIn(MAIN, shard))));
        assertSucceeded(atBoth("site", "rejoin", "--timeout=1m"));
        Await.asserted(
                SOON, () -> assertThat(cluster.cli("lost-writes", "list").out()).contains("a1", "a3"));

        if (standalone) {
            loseStateOfMainCoordinator();
        }
        write(REMOTE, "last", "kept");
        assertSucceeded(atBoth("site", "promote", "main"));
        write(MAIN, "back", "kept");
        for (ShardFixture shard : shards) {
            assertThat(Stream.of("before", "after", "last", "during")
                            .map(name -> shard.command(nodeIn(MAIN, shard), "GET", shard.key(name))))
                    .containsExactly("kept", "kept", "kept", null);
        }
        Await.asserted(
                SOON,
                () -> assertThat(atBoth("site", "status").out())
                        .contains("the first site: active", "remote: standby", "standby site: ready"));
    }

    private void start(boolean standalone) {
        TestNetwork.missing().ifPresent(reason -> assumeTrue(false, reason));
        assumeTrue(Files.isWritable(Path.of("/dev/net/tun")), "delaying packets needs /dev/net/tun");
        TestNetwork network = TestNetwork.create(
                Stream.concat(MAIN.stream(), REMOTE.stream()).toList(),
                Optional.of(new Impairment(ONE_WAY, 0, REMOTE)));
        String address = network.host("d1").address();
        String seed = "--seeds=" + address + ":5701";
        SystemOptions options = standalone
                ? SystemOptions.ofGroups("site-groups", List.of("s1", "s2"), 1)
                : SystemOptions.of("site", 2, 1);
        cluster = SystemCluster.start(options.withHostLayout(HostLayout.on(network))
                .withZones("main", "remote")
                .withAppendOnly(true)
                .withCoordinatorFlags(seed)
                .withAgentFlags(seed)
                .withFlagsOf("a2", "--priority=0")
                .withFlagsOf("a4", "--priority=0"));
        standbyUrl = "http://" + address + ":8080";
        standby = JavaProcess.slotkeeper(
                Release.THIS,
                network.host("d1").enter(),
                cluster.logs().resolve("d1.log"),
                List.of("-Xmx256m"),
                List.of(
                        "coordinator",
                        "--id=d1",
                        "--standby-site=remote",
                        "--host=" + address,
                        seed,
                        "--seeds=" + cluster.coordinators().seeds(),
                        "--data-dir=" + cluster.scratch().resolve("d1")));
        shards = cluster.shards().stream()
                .map(id -> new ShardFixture(cluster, id))
                .toList();
        Await.asserted(
                Duration.ofMinutes(1),
                () -> assertThat(atBoth("site", "status", "--output=json")
                                .json()
                                .path("twoGroups")
                                .asBoolean())
                        .isTrue());
        Await.asserted(SOON, () -> assertSucceeded(atBoth("site", "status")));
    }

    private void loseStateOfMainCoordinator() {
        cluster.coordinator().kill9();
        assertThat(atBoth("site", "rejoin", "--timeout=1s").err()).contains("no leader of the other site answers");
        RedisDirectory.deleteTree(cluster.coordinators().dataDir("c1"));
        Await.asserted(SOON, () -> assertThat(atStandby("site", "status").out()).contains("not ready"));
        cluster.coordinators().restartWith("c1");
        assertSucceeded(atBoth("site", "rejoin", "--timeout=1m"));
    }

    private void write(List<String> site, String key, String value) {
        shards.forEach(shard ->
                Await.asserted(SOON, () -> shard.command(nodeIn(site, shard), "SET", shard.key(key), value)));
    }

    private static String nodeIn(List<String> site, ShardFixture shard) {
        return shard.agents().stream().filter(site::contains).findFirst().orElseThrow();
    }

    private List<Host> hosts(List<String> names) {
        return names.stream().map(cluster::host).toList();
    }

    private CommandResult atStandby(String... arguments) {
        return run(standbyUrl, arguments);
    }

    private CommandResult atBoth(String... arguments) {
        return run(cluster.rest().base() + "," + standbyUrl, arguments);
    }

    private static CommandResult run(String coordinators, String... arguments) {
        CommandRun run = CommandRun.of(Map.of("SLOTKEEPER_COORDINATOR", coordinators), arguments);
        return new CommandResult(run.code(), run.out(), run.err());
    }

    private static void assertSucceeded(CommandResult result) {
        assertThat(result.code()).as(result.toString()).isZero();
    }
}
