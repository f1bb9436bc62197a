package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.system.QuickstartProcess.Ports;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Tests the quickstart as users run it: as a process with real redis-server children. */
class QuickstartIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    @Test
    void servesAnyClusterClientSurvivesAKilledNodeAndLeavesNothingBehindOnCtrlC() {
        Ports ports = Ports.forNodes(4);
        try (QuickstartProcess quickstart =
                start(ports, "--shards=2", "--replicas=1", "--restart-delay=500ms", "--zones=x,y")) {
            quickstart.awaitReady();
            assertThat(quickstart.output().lines()).contains("READY http://127.0.0.1:" + ports.http());
            assertThat(quickstart.output()).doesNotContain("INFO", "WARN");
            List<ProcessHandle> children = awaitChildren(quickstart, 4);
            killAPrimaryUnderAClusterClient(quickstart, ports);
            assumeFalse(quickstart.ignoresInterrupts(), "SIGINT is ignored here: tests run as a background job");
            quickstart.interrupt();
            assertThat(quickstart.awaitExit()).isEqualTo(130);
            assertThat(quickstart.output())
                    .contains("Stopped: no process is left and the temporary data is removed.")
                    .doesNotContain("cannot continue");
            assertNothingIsLeft(quickstart, ports, children);
        }
    }

    @Test
    void withAPasswordOnlyTheHolderOfItsTokenChangesAnything() throws IOException {
        Ports ports = Ports.forNodes(2);
        Path password = Files.writeString(directory.resolve("password"), "secret");
        try (QuickstartProcess quickstart =
                start(ports, "--standalone", "--replicas=1", "--redis-password-file=" + password)) {
            String hints = quickstart.awaitReady().awaitOutput("for changes").output();
            String token = hints.replaceFirst("(?s).*SLOTKEEPER_API_TOKEN_FILE=(\\S+).*", "$1");
            Map<String, String> environment = Map.of("SLOTKEEPER_COORDINATOR", "http://127.0.0.1:" + ports.http());

            assertThat(CommandRun.of(environment, "status").out())
                    .contains("mymaster")
                    .doesNotContain("insecure");
            assertThat(CommandRun.of(environment, "pause").err()).contains("TOKEN_REQUIRED");
            assertThat(CommandRun.of(environment, "pause", "--api-token-file=" + token)
                            .code())
                    .isZero();
        }
    }

    /**
     * Waits until only the redis-server children are left. After READY, the terminal detection starts short-lived
     * processes.
     */
    private static List<ProcessHandle> awaitChildren(QuickstartProcess quickstart, int count) {
        return Awaitility.await().atMost(SOON).until(quickstart::children, children -> children.size() == count);
    }

    private static void killAPrimaryUnderAClusterClient(QuickstartProcess quickstart, Ports ports) {
        try (RedisClusterClient client = RedisClusterClient.create(new HostAndPort("127.0.0.1", ports.redis()))) {
            for (int i = 0; i < 20; i++) {
                assertThat(client.set("key" + i, "before")).isEqualTo("OK");
            }
            int port = get(ports, "/v1/shards/s1").path("primary").path("port").asInt();
            processOnPort(quickstart, port).destroyForcibly();
            Awaitility.await().atMost(SOON).ignoreExceptions().untilAsserted(() -> {
                for (int i = 0; i < 20; i++) {
                    assertThat(client.set("key" + i, "after")).isEqualTo("OK");
                }
            });
            quickstart.awaitOutput("redis-server " + port + " (pid ");
            quickstart.awaitOutput("ended by signal 9; restart in 0.5 s");
            quickstart.awaitOutput("redis-server " + port + " runs again");
            Awaitility.await().atMost(SOON).untilAsserted(() -> {
                JsonNode status = get(ports, "/v1/status");
                assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("active");
                assertThat(status.path("nodes")).allSatisfy(node -> {
                    assertThat(node.path("process").asText()).isEqualTo("up");
                    assertThat(node.path("linkUp").asBoolean()
                                    || node.path("role").asText().equals("primary"))
                            .isTrue();
                });
                assertThat(get(ports, "/v1/shards/s1")
                                .path("replicas")
                                .path(0)
                                .path("port")
                                .asInt())
                        .isEqualTo(port);
            });
            quickstart.awaitOutput("PRIMARY_CRASHED");
        }
    }

    @Test
    @Tag("long")
    void aGroupOfThreeKeepsItsDataDirectory() {
        Ports ports = Ports.forNodes(2);
        Path data = directory.resolve("group");
        String[] flags = {"--shards=1", "--replicas=1", "--coordinators=3", "--tls", "--data-dir=" + data};
        long version;
        try (QuickstartProcess first = start(ports, flags).awaitReady()) {
            version = get(ports, "/v1/slots").path("version").asLong();
            assertRequiresCertificates(first, ports);
            first.terminate();
            assertThat(first.awaitExit()).isEqualTo(143);
        }
        try (QuickstartProcess second = start(ports, flags).awaitReady()) {
            for (int i = 0; i < 3; i++) {
                CoordinatorClient each =
                        new CoordinatorClient(List.of(URI.create("http://127.0.0.1:" + (ports.http() + i))));
                assertThat(Json.parse(each.get("/v1/slots")).path("version").asLong())
                        .isEqualTo(version);
            }
            second.terminate();
            assertThat(second.awaitExit()).isEqualTo(143);
        }
        try (QuickstartProcess alone = start(ports, "--shards=1", "--replicas=1", "--data-dir=" + data)) {
            assertThat(alone.awaitExit()).isEqualTo(1);
            assertThat(alone.output())
                    .contains("--coordinators is 1", "was created with 3", "Start it with --coordinators 3");
        }
    }

    /**
     * Checks that the internal ports require a certificate. The REST ports are open here, and the agents' migration
     * ports are for Redis nodes, which have no such certificates.
     */
    private void assertRequiresCertificates(QuickstartProcess quickstart, Ports ports) {
        if (!OpenPorts.isSupported()) {
            return;
        }
        Set<Integer> open = OpenPorts.of(quickstart.pid());
        assertThat(open.removeAll(List.of(ports.http(), ports.http() + 1, ports.http() + 2)))
                .isTrue();
        Path certs = directory.resolve("group/certs");
        ClusterFiles own = new ClusterFiles(
                certs.resolve("ca.crt"), certs.resolve("coordinator.crt"), certs.resolve("coordinator.key"));
        Set<Integer> guarded = Visitor.with(own, ClusterRole.COORDINATOR).letInAt(open);
        assertThat(guarded).contains(ports.cluster(), ports.cluster() + 10, ports.raft());
        assertThat(Visitor.withNothing().letInAt(guarded)).isEmpty();
        CertificateAuthority other = CertificateAuthority.open(directory.resolve("other"));
        ClusterFiles foreign = other.issue("c", ClusterRole.COORDINATOR, List.of(), 1);
        assertThat(Visitor.with(foreign, ClusterRole.COORDINATOR).letInAt(guarded))
                .isEmpty();
        open.removeAll(guarded);
        assertThat(open).hasSize(2).noneMatch(Visitor::isServedAt);
    }

    @Test
    void aDataDirectoryKeepsDataVersionAndHistory() throws IOException {
        Ports ports = Ports.forNodes(2);
        Path data = directory.resolve("data");
        String[] flags = {"--shards=1", "--replicas=1", "--data-dir=" + data};
        long version;
        List<String> history;
        try (QuickstartProcess first = start(ports, flags).awaitReady()) {
            writeToBothAofs(ports, data, "kept");
            version = get(ports, "/v1/slots").path("version").asLong();
            history = history(ports);
            assertSecondQuickstartIsRefused(data);
            List<ProcessHandle> children = first.children();
            first.terminate();
            assertThat(first.awaitExit()).isEqualTo(143);
            assertThat(first.output()).contains("Stopped: no process is left, the data is in " + data + ".");
            assertNothingIsLeft(first, ports, children);
        }
        try (QuickstartProcess second = start(ports, flags).awaitReady()) {
            assertKept(ports, version, history, "kept");
            writeToBothAofs(ports, data, "kept-too");
            List<ProcessHandle> children = second.children();
            second.kill9();
            assumeTrue(ProcessReaper.coversKill9(), "requires setpriv; without it, children outlive a killed JVM");
            Awaitility.await().atMost(SOON).until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
        }
        try (QuickstartProcess third = start(ports, flags).awaitReady()) {
            assertKept(ports, version, history, "kept", "kept-too");
            third.terminate();
            assertThat(third.awaitExit()).isEqualTo(143);
        }
        assertIncompleteDataIsRefused(ports, data, flags);
    }

    /**
     * Writes a key, and waits until both nodes' files provably hold the same data. A replica that has just synced may have more than its
     * AOF shows, and would rightly take over after a restart.
     */
    private static void writeToBothAofs(Ports ports, Path data, String key) {
        int replica = ports.redis() + 1;
        try (Jedis jedis = new Jedis("127.0.0.1", replica)) {
            Await.asserted(
                    SOON,
                    () -> assertThat(jedis.info())
                            .contains("master_link_status:up", "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
            write(ports, key, "1");
            // Redis 6.2 has no history markers.
            String marker = jedis.info().contains("redis_version:6.") ? "" : ".*FUNCTION";
            for (int port : List.of(ports.redis(), replica)) {
                Await.asserted(
                        SOON,
                        () -> assertThat(aofOf(data.resolve("nodes/" + port)))
                                .containsPattern("(?s)\r\n" + key + "\r\n" + marker));
            }
        }
    }

    private static String aofOf(Path node) throws IOException {
        try (Stream<Path> files = Files.walk(node)) {
            return Files.readString(
                    files.filter(file -> file.toString().endsWith(".aof"))
                            .findFirst()
                            .orElseThrow(),
                    StandardCharsets.ISO_8859_1);
        }
    }

    private void assertSecondQuickstartIsRefused(Path data) {
        try (QuickstartProcess second = start(Ports.forNodes(2), "--shards=1", "--replicas=1", "--data-dir=" + data)) {
            assertThat(second.awaitExit()).isEqualTo(1);
            assertThat(second.output()).contains("Another quickstart is using " + data);
        }
    }

    private void assertIncompleteDataIsRefused(Ports ports, Path data, String... flags) throws IOException {
        Files.delete(data.resolve("nodes/" + ports.redis() + "/nodes.conf"));
        try (QuickstartProcess half = start(ports, flags)) {
            assertThat(half.awaitExit()).isEqualTo(1);
            assertThat(half.output()).contains("nodes.conf is missing or empty", "Restore it from a backup");
        }
    }

    private static void assertKept(Ports ports, long version, List<String> history, String... keys) {
        assertThat(get(ports, "/v1/slots").path("version").asLong()).isEqualTo(version);
        assertThat(history(ports)).startsWith(history.toArray(String[]::new));
        try (RedisClusterClient client = RedisClusterClient.create(new HostAndPort("127.0.0.1", ports.redis()))) {
            for (String key : keys) {
                assertThat(client.get(key)).as("value of " + key).isEqualTo("1");
            }
        }
    }

    @Test
    void aTakenPortIsRefusedBeforeAnythingStarts() throws IOException {
        Ports ports = Ports.forNodes(1);
        for (int port : List.of(ports.redis() + FreePorts.BUS_OFFSET, ports.cluster() + 10)) {
            try (ServerSocket taken = new ServerSocket()) {
                taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                QuickstartProcess quickstart = start(ports, "--shards=1", "--replicas=0");
                assertThat(quickstart.awaitExit()).isEqualTo(1);
                assertThat(quickstart.output()).startsWith("slotkeeper: Port " + port + " on 127.0.0.1 is taken");
                assertThat(quickstart.temporaryFiles()).isEmpty();
            }
        }
    }

    @Test
    void aSignalDuringStartupStopsAllStartedProcesses() {
        Ports ports = Ports.forNodes(2);
        try (QuickstartProcess quickstart = start(ports, "--shards=1", "--replicas=1")) {
            quickstart.awaitOutput("Redis nodes up");
            List<ProcessHandle> children = quickstart.children();
            quickstart.terminate();
            assertThat(quickstart.awaitExit()).isEqualTo(143);
            assertThat(quickstart.output()).doesNotContain("READY").contains("Stopped");
            assertNothingIsLeft(quickstart, ports, children);
        }
    }

    @Test
    void aSignalStopsACoordinatorThatIsStillStarting() {
        Ports ports = Ports.forNodes(1);
        Path data = directory.resolve("c1");
        List<String> arguments = new ArrayList<>(List.of("coordinator", "--data-dir=" + data));
        arguments.addAll(ports.flags().subList(1, 4));
        try (QuickstartProcess coordinator = QuickstartProcess.start(directory, arguments)) {
            Awaitility.await().atMost(SOON).until(() -> Files.isDirectory(data));
            coordinator.terminate();
            assertThat(coordinator.awaitExit()).isEqualTo(143);
            assertThat(coordinator.output())
                    .contains("coordinator c1 is stopping")
                    .doesNotContain("did not");
        }
    }

    @Test
    void aSignalStopsAnAgentThatWaitsForACoordinator() {
        List<String> arguments = List.of(
                "agent",
                "--name=a1",
                "--redis=127.0.0.1:" + FreePorts.reserve(),
                "--cluster-port=" + FreePorts.reserve(),
                "--seeds=127.0.0.1:" + FreePorts.reserve());
        try (QuickstartProcess agent = QuickstartProcess.start(directory, arguments)) {
            agent.awaitOutput("is waiting for a coordinator").terminate();
            assertThat(agent.awaitExit()).isEqualTo(143);
            assertThat(agent.output()).contains("agent a1 is stopping").doesNotContain("did not");
        }
    }

    private QuickstartProcess start(Ports ports, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("quickstart"));
        arguments.addAll(ports.flags());
        arguments.addAll(List.of(flags));
        return QuickstartProcess.start(directory, arguments);
    }

    private static void assertNothingIsLeft(QuickstartProcess quickstart, Ports ports, List<ProcessHandle> children) {
        assertThat(children).noneMatch(ProcessHandle::isAlive);
        assertThat(ports.all()).allMatch(FreePorts::isFree);
        assertThat(quickstart.temporaryFiles()).isEmpty();
    }

    /** Finds a node's process through INFO, because Redis rewrites its command line. */
    private static ProcessHandle processOnPort(QuickstartProcess quickstart, int port) {
        try (RedisProbe probe = new RedisProbe(new HostAndPort("127.0.0.1", port), Optional.empty())) {
            String info = String.valueOf(probe.command("INFO", "server"));
            long pid = info.lines()
                    .filter(line -> line.startsWith("process_id:"))
                    .mapToLong(line -> Long.parseLong(line.substring("process_id:".length())))
                    .findFirst()
                    .orElseThrow();
            return quickstart.children().stream()
                    .filter(child -> child.pid() == pid)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /**
     * Writes a key, and retries on NOREPLICAS. On a busy machine the first leases can be renewed late, which fences the
     * primary briefly.
     */
    private static void write(Ports ports, String key, String value) {
        try (RedisClusterClient client = RedisClusterClient.create(new HostAndPort("127.0.0.1", ports.redis()))) {
            Awaitility.await()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(5))
                    .ignoreExceptionsMatching(
                            refusal -> String.valueOf(refusal.getMessage()).startsWith("NOREPLICAS"))
                    .until(() -> client.set(key, value), "OK"::equals);
        }
    }

    private static List<String> history(Ports ports) {
        return Json.elements(get(ports, "/v1/history?limit=1000").path("history"))
                .map(JsonNode::toString)
                .toList();
    }

    private static JsonNode get(Ports ports, String path) {
        return Json.parse(new CoordinatorClient(List.of(URI.create("http://127.0.0.1:" + ports.http()))).get(path));
    }
}
