package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.net.TestNetwork;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.exceptions.JedisDataException;

/** Tests {@code --write-safety strict} with real processes, on separate test hosts if the machine supports them. */
@ExtendWith(PrintLogs.class)
class StrictWritesIT implements PrintLogs.Source {
    /**
     * The time from the replica's last acknowledgement until the server rejects writes: {@code min-replicas-max-lag}
     * plus two of the server's periodic checks.
     */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(6);

    private static final Duration RESUMES_WITHIN = Duration.ofSeconds(30);
    /** Two seconds of lag, which the server counts in whole seconds, plus one second until its next check. */
    private static final Duration STOPPED = Duration.ofSeconds(3);

    private static final Duration WRITABLE = Duration.ofSeconds(4);

    private static SystemCluster cluster;

    @BeforeAll
    static void startCluster() {
        SystemOptions options =
                SystemOptions.of("strict", 1, 1).withSeparateAgents().withCoordinatorFlags("--write-safety=strict");
        cluster = SystemCluster.start(
                TestNetwork.missing().isEmpty()
                        ? options.withHostLayout(HostLayout.on(TestNetwork.create(List.of("c1", "a1", "a2"))))
                        : options);
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterAll
    static void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void awaitStrictMode() {
        cluster.heal();
        Await.until(
                SystemCluster.SOON,
                () -> "min-replicas-to-write to be 1",
                () -> requiredReplicas(cluster.primary("s1")) == 1);
    }

    private static int requiredReplicas(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return Integer.parseInt(probe.config("min-replicas-to-write"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "0"})
    void aChangedMaxLagIsReverted(String seconds) {
        try (RedisProbe probe = cluster.probe(cluster.primary("s1"))) {
            probe.command("CONFIG", "SET", "min-replicas-max-lag", seconds);

            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(probe.config("min-replicas-max-lag")).isEqualTo("1"));
        }
    }

    @Test
    void lossOfTheOnlyReplicaDelaysWritesForAMoment() {
        String primary = cluster.primary("s1");
        long entries = cluster.historyEnd();
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("SET", "before", "1");
            long killed = cluster.server(cluster.replicas("s1").get(0)).kill9();
            long lastRefusal = killed;
            while (probe.config("min-replicas-to-write").equals("1")) {
                lastRefusal = writeFails(probe) ? System.nanoTime() : lastRefusal;
                assertThat(System.nanoTime() - killed)
                        .as("nanoseconds until writes need no replica")
                        .isLessThan(RESUMES_WITHIN.toNanos());
            }
            assertThat(writeFails(probe)).isFalse();
            System.out.printf(
                    "Strict: the last write was refused %.1f ms after the only replica was killed%n",
                    (lastRefusal - killed) / 1e6);
            cluster.awaitHistory(entries, "s1", "REPLICAS_REQUIRED", "WRITES_NEED_NO_REPLICA");
        }
        cluster.heal();
        assertThat(cluster.primary("s1")).isEqualTo(primary);
        cluster.awaitHistory(entries, "s1", "REPLICAS_REQUIRED", "WRITES_NEED_A_REPLICA");
    }

    @Test
    void aPrimaryWithoutAgentCoordinatorAndReplicaRejectsWrites() {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        try (RedisProbe probe = cluster.probe(primary)) {
            cluster.coordinator().kill9();
            cluster.agent(primary).kill9();
            cluster.server(replica).sigstop();
            long cut = System.nanoTime();
            probe.command("SET", "inside", "1");
            Await.until(STOPS_WITHIN, () -> "the server to reject writes", () -> writeFails(probe));
            System.out.printf("Strict: the primary rejected writes after %.0f ms%n", (System.nanoTime() - cut) / 1e6);
            assertThatThrownBy(() -> probe.command("SET", "inside", "2")).hasMessageContaining("NOREPLICAS");
            assertThat(probe.command("GET", "inside")).isNotNull();
        } finally {
            cluster.server(replica).sigcont();
        }
        cluster.heal();
        try (RedisProbe probe = cluster.probe(cluster.primary("s1"))) {
            Await.until(SystemCluster.SOON, () -> "an accepted write", () -> !writeFails(probe));
        }
    }

    @Test
    void newPrimaryAcceptsWritesAtOnce() {
        String former = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        long killed = cluster.server(former).kill9();
        try (RedisProbe probe = cluster.probe(successor)) {
            Await.until(RESUMES_WITHIN, () -> "a write at the new primary", () -> !writeFails(probe));
            System.out.printf("Strict: failed over in %.0f ms%n", (System.nanoTime() - killed) / 1e6);
        }
        cluster.heal();
        Await.until(
                SystemCluster.SOON,
                () -> "the new primary to require a replica",
                () -> requiredReplicas(successor) == 1);
        assertThat(requiredReplicas(former)).isZero();
    }

    /**
     * No agent is left to fence the partitioned primary. With {@code --write-safety strict} the server rejects writes
     * on its own, some time after its successor was promoted. That split-brain period is documented, and no write may
     * be accepted after it.
     */
    @Tag("faults")
    @FaultTest
    void theAgentIsKilledJustBeforeItsHostIsCutOff() {
        assumeThat(TestNetwork.missing()).as("test networks").isEmpty();
        try (FaultWorkload workload =
                FaultWorkload.start(cluster).writeToReplica("s1").localWriter("s1")) {
            String former = workload.primary("s1");
            Await.until(
                    SystemCluster.START,
                    () -> "a strict primary without its agent",
                    () -> tryKillAgentWhileStrict(former));
            long fault = cluster.network().cut(cluster.host(former));
            Duration writable = workload.awaitReplicaWritable("s1", fault);
            FaultTimings.add("agent killed, then cut off: writable outside", writable, WRITABLE);
            Await.until(
                    SystemCluster.SOON,
                    () -> "the deadline for the server to reject writes",
                    () -> System.nanoTime() - fault > STOPPED.plusSeconds(3).toNanos());
            Duration last = workload.stopLocalWriter("s1", fault);
            FaultTimings.add("agent killed, then cut off: refused inside", last, STOPPED);
            assertThat(last).isLessThan(STOPPED.plusSeconds(2));
            workload.allowSplitBrain("s1", fault, last);
            workload.verify();
        }
    }

    /**
     * Kills the primary's agent, and returns whether the primary still requires a replica. On a busy machine a replica
     * can lag, and the leader may lift the requirement at the last moment.
     */
    private static boolean tryKillAgentWhileStrict(String primary) {
        cluster.heal();
        try (RedisProbe probe = cluster.probe(primary)) {
            Await.until(SystemCluster.SOON, () -> "strict mode on " + primary, () -> isStrict(probe));
            cluster.agent(primary).kill9();
            return isStrict(probe);
        }
    }

    private static boolean isStrict(RedisProbe node) {
        return node.config("min-replicas-to-write").equals("1");
    }

    private static boolean writeFails(RedisProbe probe) {
        try {
            probe.command("SET", "inside", "1");
            return false;
        } catch (JedisDataException refused) {
            return true;
        }
    }
}
