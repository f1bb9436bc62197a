package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.Browser;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Kills and restarts the coordinators of a group of three: alone, together with a primary, repeatedly, and all at once.
 *
 * <p>{@code -Dslotkeeper.kills=30 -Dslotkeeper.outage=PT1M} runs five minutes with a kill every ten seconds, and one
 * minute without any coordinator.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CoordinatorGroupIT {
    private static final int KILLS = Integer.getInteger("slotkeeper.kills", 2);
    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(10);
    /** The time without any coordinator, which spans several leases. */
    private static final Duration OUTAGE = Duration.parse(System.getProperty("slotkeeper.outage", "PT6S"));

    private static SystemCluster cluster;

    @BeforeAll
    static void start() {
        cluster = SystemCluster.start(SystemOptions.of("group", 2, 1).withCoordinators(3));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void theLeaderDiesTogetherWithAPrimary() {
        String leader = cluster.leader();
        JsonNode shard = cluster.shard("s1");
        String former = cluster.primary("s1");
        String successor = cluster.nodeId(cluster.replicas("s1").get(0));
        long version = cluster.version();
        List<FrameRecorder> streams = cluster.followers().stream()
                .map(id -> FrameRecorder.since(cluster.httpPort(id), version))
                .toList();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            cluster.coordinator(leader).terminateForcibly();
            long killed = cluster.server(former).kill9();
            streams.forEach(frames -> frames.awaitPrimary("s1", successor, version, SystemCluster.SOON));
            System.out.printf("Published %.0f ms after the kill%n", (System.nanoTime() - killed) / 1e6);
            load.awaitAckFromOtherNode(
                    cluster.server(former).address(),
                    killed,
                    slot -> SystemCluster.inSlots(shard, slot),
                    SystemCluster.SOON);
            streams.forEach(FrameRecorder::assertGapFree);
        } finally {
            streams.forEach(FrameRecorder::close);
        }
    }

    /** The remaining coordinator cannot distinguish frozen peers from peers that have continued without it. */
    @Test
    void theMapOfACoordinatorWithoutQuorumIsNotLive() {
        String left = cluster.followers().get(0);
        List<JavaProcess> others = cluster.coordinatorIds().stream()
                .filter(id -> !id.equals(left))
                .map(cluster::coordinator)
                .toList();
        try (SlotMapSubscription slots =
                SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + cluster.httpPort(left)))) {
            Await.until(SystemCluster.SOON, () -> "a map", slots::live);
            others.forEach(JavaProcess::freeze);
            try {
                Await.until(SystemCluster.SOON, () -> "the end of the stream", () -> !slots.live());
            } finally {
                others.forEach(JavaProcess::thaw);
            }
            Await.until(SystemCluster.SOON, () -> "the stream again", slots::live);
        }
    }

    @Test
    @Tag("long")
    void theDashboardOfACoordinatorWithoutQuorumIsNotHealthy() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
        String left = cluster.followers().get(0);
        List<JavaProcess> others = cluster.coordinatorIds().stream()
                .filter(id -> !id.equals(left))
                .map(cluster::coordinator)
                .toList();
        try (Browser browser = Browser.open(cluster.rest(left).base())) {
            Await.until(SystemCluster.SOON, browser::text, () -> browser.text().contains("healthy"));
            others.forEach(JavaProcess::freeze);
            try {
                Await.until(
                        SystemCluster.SOON, browser::text, () -> browser.text().contains("are unreachable"));
                assertThat(browser.one(".top").getText()).doesNotContain("healthy");
            } finally {
                others.forEach(JavaProcess::thaw);
            }
        }
    }

    @Test
    @Tag("long")
    void theHistoryShowsTheLossAndTheReturnOfACoordinator() {
        String lost = cluster.followers().get(0);
        Await.asserted(SystemCluster.SOON, () -> assertThat(lastNewsOf(lost)).isNotEqualTo("COORDINATOR_LOST"));

        cluster.coordinator(lost).kill9();
        Await.asserted(SystemCluster.START, () -> assertThat(lastNewsOf(lost)).isEqualTo("COORDINATOR_LOST"));

        cluster.heal();
        Await.asserted(SystemCluster.SOON, () -> assertThat(lastNewsOf(lost)).isEqualTo("COORDINATOR_BACK"));
    }

    private static String lastNewsOf(String coordinator) {
        return cluster.history(0).stream()
                .filter(entry -> entry.path("text").asText().startsWith("Coordinator " + coordinator + " is "))
                .map(entry -> entry.path("code").asText())
                .reduce("", (earlier, later) -> later);
    }

    @Test
    @Tag("long")
    void theDashboardMovesToAnotherCoordinatorWhenItsOwnIsLost() {
        assumeTrue(Browser.missing().isEmpty(), () -> Browser.missing().orElseThrow());
        String lost = cluster.followers().get(0);
        try (Browser browser = Browser.open(cluster.rest(lost).base())) {
            Await.until(
                    SystemCluster.SOON,
                    browser::text,
                    () -> browser.all(".coordinators a").size() == 2);
            browser.run("sessionStorage.setItem('slotkeeper-token', 'brought-along/+==')");
            cluster.coordinator(lost).terminateForcibly();
            // A browser query fails while the page navigates away.
            Awaitility.await().atMost(SystemCluster.SOON).ignoreExceptions().untilAsserted(() -> {
                assertThat(browser.run("return location.origin"))
                        .isNotEqualTo(cluster.rest(lost).base());
                assertThat(browser.text()).contains("Shards (2)");
            });
            assertThat(browser.run("return sessionStorage.getItem('slotkeeper-token')"))
                    .isEqualTo("brought-along/+==");
            assertThat(browser.run("return location.pathname")).isEqualTo("/");
        }
    }

    @Test
    void aRollingRestartTransfersLeadershipWithoutClientErrors() throws InterruptedException {
        cluster.awaitIdle();
        long version = cluster.version();
        long history = cluster.historyEnd();
        List<Long> seen = new CopyOnWriteArrayList<>();
        AtomicBoolean stopped = new AtomicBoolean();
        Thread reader = new Thread(() -> cluster.follow(version)
                .follow((frame, text) -> seen.add(FrameRecorder.versionOf(frame)), stopped::get));
        reader.start();
        try (WriteLoad load = cluster.load(2)) {
            String leader = cluster.leader();
            for (String id : Stream.concat(Stream.of(leader), cluster.followers().stream())
                    .toList()) {
                cluster.coordinator(id).terminate();
                cluster.coordinator(id).awaitExit(SystemCluster.SOON);
                if (id.equals(leader)) {
                    assertThat(cluster.coordinator(id).output())
                            .contains("transferred the leadership to " + cluster.leader());
                }
                cluster.coordinator(id).start();
                cluster.awaitCoordinator(id);
                // This works on any coordinator, because a follower forwards the request.
                Promote.bySwitchover(cluster.rest(id), "s2");
            }
            cluster.awaitHealthy();
            History writes = load.stop();
            assertThat(writes.errors()).isEmpty();
            assertThat(cluster.checker().check(writes).clean()).isTrue();
        }
        long last = cluster.version();
        Await.until(SystemCluster.SOON, () -> "version " + last + " in " + seen, () -> seen.contains(last));
        stopped.set(true);
        reader.join();
        assertThat(seen)
                .as("versions seen by a client that switched coordinators")
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(version + 1, last).boxed().toList());
        assertThat(cluster.history(history))
                .extracting(entry -> entry.path("code").asText())
                .as("a new primary may get full syncs enabled; a slow machine may time out a switchover")
                .isSubsetOf(
                        "REQUESTED_BY",
                        "SWITCHOVER_REQUESTED",
                        "SWITCHOVER_TIMED_OUT",
                        "SYNC_HELD",
                        "COORDINATOR_LOST",
                        "COORDINATOR_BACK");
    }

    /** The leader's reply can reach the follower before the log record that it refers to. */
    @Test
    void aFollowerReadsItsOwnForwardedWrites() {
        throughAFollower(follower -> {
            for (int i = 0; i < 20; i++) {
                assertThat(follower.post("/v1/pause", "{\"forMillis\":60000}").status())
                        .isEqualTo(200);
                assertThat(follower.get("/v1/status").path("pauses")).hasSize(1);
                assertThat(follower.post("/v1/resume", "{}").status()).isEqualTo(200);
                assertThat(follower.get("/v1/status").path("pauses")).isEmpty();
            }
        });
    }

    @Test
    void aFollowerReturnsAnOperationThatWasStartedThroughIt() {
        throughAFollower(follower -> {
            // An earlier attempt may have started an operation.
            Await.until(
                    SystemCluster.SOON,
                    () -> "the end of " + follower.get("/v1/operations"),
                    () -> follower.get("/v1/operations").findValuesAsText("state").stream()
                            .allMatch("done"::equals));
            for (int i = 0; i < 6; i++) {
                String shard = ClusterRestView.inSlots(follower.get("/v1/shards/s1"), 7) ? "s2" : "s1";
                Rest.Response begun = follower.post(
                        "/v1/operations", "{\"kind\":\"move\",\"slots\":\"7\",\"shard\":\"" + shard + "\"}");
                assertThat(begun.status()).as(begun.toString()).isEqualTo(200);
                String operation = "/v1/operations/" + begun.body().path("id").asLong();
                assertThat(follower.exchange(operation).status()).isEqualTo(200);
                Await.until(
                        SystemCluster.SOON,
                        () -> follower.get(operation).toString(),
                        () -> follower.get(operation).path("state").asText().equals("done"));
            }
        });
    }

    /**
     * Runs requests that assume a stable leader. A leader that a busy machine starves for 300 ms loses its leadership,
     * and the outcome of a request is then rightly unknown. Only that case gets a second attempt.
     */
    private static void throughAFollower(Consumer<Rest> requests) {
        long before = countEndedLeaderships();
        try {
            requests.accept(cluster.rest(cluster.followers().get(0)));
        } catch (AssertionError e) {
            cluster.awaitHealthy();
            if (countEndedLeaderships() == before) {
                throw e;
            }
            System.out.println("Retrying after a leader election: " + e.getMessage());
            requests.accept(cluster.rest(cluster.followers().get(0)));
        }
    }

    private static long countEndedLeaderships() {
        return cluster.coordinatorIds().stream()
                .flatMap(id -> cluster.coordinator(id).output().lines())
                .filter(line -> line.matches(".*Leadership of term \\d+ is over.*"))
                .count();
    }

    /** Runs last, so that the two coordinators that it stops need no restart. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aCoordinatorWithALostDiskRejoinsOnlyWithReplace() throws IOException {
        String lost = cluster.followers().get(0);
        cluster.coordinator(lost).kill9();
        deleteAll(cluster.coordinators().dataDir(lost));
        long version = cluster.version();
        cluster.coordinator(lost).start();
        assertThat(cluster.coordinator(lost).awaitExit(SystemCluster.SOON)).isEqualTo(1);
        assertThat(cluster.coordinator(lost).output()).contains("the data directory is empty", "--replace");
        try (JavaProcess replacement = cluster.coordinators().start(lost, List.of("--replace"))) {
            replacement.awaitOutput("coordinator " + lost + " runs", SystemCluster.SOON);
            assertThat(replacement.output()).contains("has replaced the lost coordinator and is now a voter");
            assertThat(cluster.rest(lost).get("/v1/slots").path("version").asLong())
                    .isEqualTo(version);
            String leader = Await.value(SystemCluster.SOON, () -> "a leader", () -> leaderSeenBy(lost));
            // The replacement may have been elected meanwhile, which also proves that it votes.
            if (!leader.equals(lost)) {
                cluster.coordinator(leader).kill9();
                Await.until(
                        SystemCluster.SOON,
                        () -> "a leader elected with the replacement's vote",
                        () -> leaderSeenBy(lost)
                                .filter(next -> !next.equals(leader))
                                .isPresent());
            }
            replacement.terminate();
            replacement.awaitExit(SystemCluster.SOON);
        }
    }

    private static Optional<String> leaderSeenBy(String id) {
        return Optional.ofNullable(
                cluster.rest(id).get("/v1/status").path("leader").textValue());
    }

    /** Simulates Kubernetes, where every start has the same arguments. */
    @Test
    @Tag("long")
    void aCoordinatorWithALostDiskRejoinsWithReplaceWhenEmpty() throws IOException {
        String lost = cluster.followers().get(0);
        List<String> flag = List.of("--replace-when-empty");
        cluster.coordinator(lost).kill9();
        deleteAll(cluster.coordinators().dataDir(lost));
        for (boolean replaces : List.of(true, false)) {
            try (JavaProcess coordinator = cluster.coordinators().start(lost, flag)) {
                coordinator.awaitOutput("coordinator " + lost + " runs", SystemCluster.SOON);
                assertThat(coordinator.output().contains("has replaced the lost coordinator and is now a voter"))
                        .isEqualTo(replaces);
                coordinator.terminate();
                coordinator.awaitExit(SystemCluster.SOON);
            }
        }
    }

    private static void deleteAll(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    @Tag("long")
    void aCoordinatorWithADuplicateIdIsRefused() {
        String id = cluster.followers().get(0);
        String dataDir = "--data-dir=" + cluster.scratch().resolve("misfit");
        List<String> elsewhere = List.of(
                dataDir,
                "--http-port=" + FreePorts.reserve(),
                "--cluster-port=" + FreePorts.reserve(),
                "--bridge-port=0");
        // The membership service can be split for a while after another test. The empty directory is then the reason.
        Await.until(SystemCluster.START, () -> "a refusal that names the duplicate ID", () -> {
            try (JavaProcess duplicate = cluster.coordinators().start(id, elsewhere)) {
                assertThat(duplicate.awaitExit(SystemCluster.SOON)).isEqualTo(1);
                return duplicate.output().contains("another coordinator with the id " + id + " is running");
            }
        });
    }

    @Test
    void repeatedLeaderKillsDoNotAffectClients() throws InterruptedException {
        long version = cluster.version();
        List<Long> seen = new CopyOnWriteArrayList<>();
        AtomicBoolean stopped = new AtomicBoolean();
        Thread reader = new Thread(() -> cluster.follow(version)
                .follow((frame, text) -> seen.add(FrameRecorder.versionOf(frame)), stopped::get));
        reader.start();
        ClusterChecks.assertUndisturbed(cluster, () -> {
            for (int kill = 0; kill < KILLS; kill++) {
                long begin = System.nanoTime();
                String leader = cluster.leader();
                cluster.coordinator(leader).kill9();
                Await.until(
                        SystemCluster.SOON,
                        () -> "a leader other than " + leader,
                        () -> !cluster.leader().equals(leader));
                System.out.printf("%s was replaced after %.0f ms%n", leader, (System.nanoTime() - begin) / 1e6);
                cluster.coordinator(leader).start();
                cluster.awaitCoordinator(leader);
                System.out.printf("%s is back after %.0f ms%n", leader, (System.nanoTime() - begin) / 1e6);
                if (kill + 1 < KILLS) {
                    Await.sleepUntilElapsed(begin, BETWEEN_KILLS);
                }
            }
        });
        // Take the version from the reply, because a coordinator that has just started may still lag.
        long last = Promote.bySwitchover(cluster.rest(), "s1").path("version").asLong();
        Await.until(SystemCluster.SOON, () -> "version " + last + " in " + seen, () -> seen.contains(last));
        stopped.set(true);
        reader.join();
        // The reader may be ahead of the coordinator that returned the version.
        assertThat(seen)
                .as("versions seen by a reader that switched coordinators")
                .containsExactlyElementsOf(LongStream.rangeClosed(version + 1, version + seen.size())
                        .boxed()
                        .toList());
    }

    @Test
    void everyShardKeepsServingWithoutAnyCoordinator() {
        ClusterChecks.assertUndisturbed(cluster, () -> {
            long begin = System.nanoTime();
            cluster.coordinatorIds().forEach(id -> cluster.coordinator(id).kill9());
            Await.sleepUntilElapsed(begin, OUTAGE);
            cluster.coordinatorIds().forEach(id -> cluster.coordinator(id).start());
            cluster.awaitHealthy();
            System.out.printf("Healthy again after %.0f ms%n", (System.nanoTime() - begin) / 1e6);
        });
    }
}
