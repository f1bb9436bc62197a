package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static io.slotkeeper.system.SentinelClient.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.HostAndPort;

/**
 * Runs job queues and Sentinel clients with their default settings through crashes, and then through switchovers. All
 * run at once against one group, and each must work again before the next fault.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@EnabledIfEnvironmentVariable(
        named = SentinelClient.DIRECTORY,
        matches = ".+",
        disabledReason = "the client libraries are not installed; run .ci/release groups")
class SentinelClientsIT {
    private static final int ROUNDS = Integer.getInteger("slotkeeper.clients.rounds", 10);

    /** BullMQ runs a job again within 60 s if its worker did not receive it. */
    private static final Duration REDELIVERY = Duration.ofSeconds(90);

    private final Map<SentinelClient, RunningClient> clients = new EnumMap<>(SentinelClient.class);
    private final Map<SentinelClient, String> stalls = new EnumMap<>(SentinelClient.class);
    private Map<SentinelClient, List<Long>> acknowledgedDuringSwitchovers;
    private SystemCluster cluster;

    @BeforeAll
    void runAllFaults() {
        cluster = SystemCluster.start(SystemOptions.ofGroups("sentinel-clients", List.of(GROUP), 2)
                .withSecurity(Security.NONE)
                .withCoordinators(3)
                .inOneJvm());
        List<HostAndPort> sentinels = cluster.coordinatorIds().stream()
                .map(cluster.coordinators()::topology)
                .toList();
        for (SentinelClient library : SentinelClient.values()) {
            if (library.missing().isEmpty()) {
                clients.put(library, new RunningClient(library, sentinels, cluster.logs()));
                library.start(clients.get(library));
            }
        }
        awaitProgress("the start");

        Map<SentinelClient, List<Long>> duringCrashes = repeat("crash", this::crash);
        acknowledgedDuringSwitchovers = repeat("switchover", () -> Promote.bySwitchover(cluster.rest(), GROUP));
        duringCrashes.forEach((library, numbers) -> System.out.printf(
                "FIGURE %s: %d of %d lost in crashes%n",
                library.label(), lost(library, numbers).size(), numbers.size()));
    }

    @AfterAll
    void stop() {
        clients.values().forEach(RunningClient::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsWorkingAndLosesNothingInSwitchovers(SentinelClient library) {
        assumeTrue(library.missing().isEmpty(), () -> library.missing().orElseThrow());

        assertThat(stalls.get(library))
                .as("the event after which it stalled; see %s", cluster.logs())
                .isNull();
        List<Long> numbers = acknowledgedDuringSwitchovers.get(library);
        assertThat(numbers).hasSizeGreaterThanOrEqualTo(ROUNDS);
        Await.asserted(
                REDELIVERY,
                () -> assertThat(lost(library, numbers))
                        .as("lost writes or jobs")
                        .isEmpty());
    }

    /** The crashed server stays down until all clients work again, so that its return cannot help them. */
    private void crash() {
        String former = cluster.primary(GROUP);
        cluster.server(former).kill9();
        Await.asserted(SOON, () -> assertThat(cluster.primary(GROUP)).isNotEqualTo(former));
    }

    /** Repeats a fault, prints how the clients fared, and returns the numbers that were acknowledged meanwhile. */
    private Map<SentinelClient, List<Long>> repeat(String name, Runnable fault) {
        long start = System.nanoTime();
        Map<SentinelClient, Long> before = latest();
        for (int round = 1; round <= ROUNDS; round++) {
            fault.run();
            awaitProgress(name + " " + round);
            cluster.heal();
            cluster.awaitReplicated(GROUP);
        }
        Map<SentinelClient, List<Long>> acknowledged = new EnumMap<>(SentinelClient.class);
        clients.forEach((library, client) -> {
            ClientLog log = client.log();
            acknowledged.put(library, log.acknowledged(before.get(library), log.latest()));
            System.out.printf(
                    "FIGURE %s %s, %s: longest gap %d ms, errors %s%n",
                    library.label(), log.version(), name, log.longestGap(start).toMillis(), log.takeErrors());
        });
        return acknowledged;
    }

    private Map<SentinelClient, Long> latest() {
        Map<SentinelClient, Long> latest = new EnumMap<>(SentinelClient.class);
        clients.forEach((library, client) -> latest.put(library, client.log().latest()));
        return latest;
    }

    /** Waits until every client has completed work that it began after this call. Records those that do not. */
    private void awaitProgress(String event) {
        latest().forEach((library, number) -> {
            try {
                // The next number may have been in flight already.
                Await.until(
                        SOON,
                        library::label,
                        () -> stalls.containsKey(library)
                                || clients.get(library).log().hasPassed(number + 1));
            } catch (AssertionError timeout) {
                stalls.put(library, event);
            }
        });
    }

    /** Returns the jobs that no worker has received, or the writes that the primary does not have. */
    private List<Long> lost(SentinelClient library, List<Long> numbers) {
        RunningClient client = clients.get(library);
        if (library.isQueue()) {
            Set<Long> delivered = client.log().delivered();
            return numbers.stream()
                    .filter(number -> !delivered.contains(number))
                    .toList();
        }
        HostAndPort primary = cluster.server(cluster.primary(GROUP)).address();
        try (RedisProbe probe = new RedisProbe(primary, cluster.login().withDatabase(SentinelClient.DATABASE))) {
            List<Object> values = probe.get(numbers.stream().map(client::key).toList());
            return IntStream.range(0, numbers.size())
                    .filter(i -> !numbers.get(i).toString().equals(values.get(i)))
                    .mapToObj(numbers::get)
                    .toList();
        }
    }
}
