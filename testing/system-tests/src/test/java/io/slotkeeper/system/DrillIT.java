package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.system.QuickstartProcess.Ports;
import io.slotkeeper.testkit.RedisProbe;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

/** Runs drills against a quickstart cluster with real processes. */
class DrillIT {
    private final Ports ports = Ports.forNodes(2);

    @TempDir
    Path directory;

    @Test
    void measuresFaultsAfterConfirmationAndDeletesItsKeys() {
        List<String> arguments =
                new ArrayList<>(List.of("quickstart", "--shards=1", "--replicas=1", "--tls", "--restart-delay=500ms"));
        arguments.addAll(ports.flags());
        try (QuickstartProcess quickstart =
                QuickstartProcess.start(directory, arguments).awaitReady()) {
            assertNothingHappensWithoutConfirmation();
            JsonNode report = Json.parse(drill(
                            "crash-primary",
                            "hang-primary",
                            "switchover",
                            "--hang-for=3s",
                            "--bound=30s",
                            "--yes",
                            "-ojson")
                    .out());

            assertThat(report.path("ok").asBoolean()).as("%s", report).isTrue();
            assertThat(report.path("drills")).hasSize(3).allSatisfy(drill -> {
                assertThat(drill.path("acknowledged").asLong()).isGreaterThan(1000);
                assertThat(drill.path("rtoMillis").asDouble()).isPositive();
            });
            assertThat(report.path("drills"))
                    .extracting(drill -> drill.path("cause").asText())
                    .containsExactly("PRIMARY_CRASHED", "PRIMARY_HUNG", "SWITCHOVER_REQUESTED");
            assertThat(report.path("drills").path(2).path("lost").asLong()).isZero();
            assertThat(countDrillEvents()).isEqualTo(3);
            assertThat(keys()).isEqualTo(0);
            assertLostWritesComeBack();
            assertExceededBoundStopsTheDrill();
            quickstart.terminate();
            assertThat(quickstart.awaitExit()).isEqualTo(143);
        }
    }

    private void assertNothingHappensWithoutConfirmation() {
        CommandRun plan = drill("crash-primary", "hang-replica", "--dry-run");
        assertThat(plan.code()).as(plan.err()).isZero();
        assertThat(plan.out())
                .contains("Would inject these faults", "crash-primary", "s1 a", "hang-replica", "slotkeeper:drill:*");
        assertThat(Json.parse(drill("switchover", "--dry-run", "-ojson").out()).path("plan"))
                .hasSize(1);
        CommandRun unconfirmed = drill("crash-primary");
        assertThat(unconfirmed.code()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains("no terminal to confirm on", "--yes");
        CommandRun impossible = drill("switchover", "kill-agent", "hand-over-leader", "--yes");
        assertThat(impossible.code()).isEqualTo(1);
        assertThat(impossible.err())
                .contains(
                        "Nothing was done",
                        "kill-agent:",
                        "shares its process",
                        "hand-over-leader:",
                        "one coordinator");
        assertThat(drill("crash-primary", "--shard=s9", "--yes").err()).contains("no shard 's9'", "s1");
        assertThat(countDrillEvents()).isZero();
    }

    private void assertLostWritesComeBack() {
        CommandRun run = drill("lose-writes", "--bound=30s", "--yes");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).contains("were not replicated; saved as").containsPattern("Keys restored: [1-9]");
        assertThat(keys()).isEqualTo(0);
    }

    private void assertExceededBoundStopsTheDrill() {
        CommandRun run = drill("hang-primary", "switchover", "--hang-for=3s", "--bound=20ms", "--yes");
        assertThat(run.code()).as(run.err()).isEqualTo(5);
        assertThat(run.err()).contains("hang-primary: writes were unavailable", "bound of 20 ms");
        assertThat(countDrillEvents()).isEqualTo(4);
    }

    /** A late heartbeat makes the cluster unhealthy for a moment, and the drill then refuses to begin. */
    private CommandRun drill(String... arguments) {
        List<String> all = new ArrayList<>(List.of("drill", "--coordinator=http://127.0.0.1:" + ports.http()));
        all.addAll(Arrays.asList(arguments));
        return Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .pollInSameThread()
                .until(
                        () -> CommandRun.of(all.toArray(String[]::new)),
                        run -> !(run.err().contains("Nothing was done")
                                && run.err().contains("CLUSTER_NOT_HEALTHY")));
    }

    private long countDrillEvents() {
        CoordinatorClient client = new CoordinatorClient(List.of(URI.create("http://127.0.0.1:" + ports.http())));
        return Json.elements(Json.parse(client.get("/v1/history?limit=1000")).path("history"))
                .filter(entry -> Json.text(entry.path("code")).equals("DRILL"))
                .count();
    }

    private long keys() {
        return IntStream.range(ports.redis(), ports.redis() + 2)
                .mapToLong(port -> {
                    try (RedisProbe probe = new RedisProbe(new HostAndPort("127.0.0.1", port))) {
                        return probe.role().primary() ? probe.dbSize() : 0;
                    }
                })
                .sum();
    }
}
