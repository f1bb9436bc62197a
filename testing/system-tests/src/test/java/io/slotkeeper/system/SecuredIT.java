package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;

/** Tests one shard with two replicas whose nodes require a password. The agents connect over Unix sockets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class SecuredIT implements PrintLogs.Source {
    private static final String SECRET = "correct-horse-battery";
    private static final String NEXT = "staple-horse-battery";

    private SystemCluster cluster;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(SystemOptions.of("secured", 1, 2)
                .inOneJvm()
                .withSecurity(Security.password(SECRET))
                .withUnixSockets());
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @BeforeEach
    void heal() {
        cluster.heal();
    }

    @Test
    void serves() {
        ClusterChecks.assertServes(cluster, 1, 2);
    }

    @Test
    void failsOverAndTakesTheOldPrimaryBack() {
        String former = cluster.primary("s1");
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            long killed = cluster.server(former).kill9();
            load.awaitAckSentAfter(killed, slot -> true, SystemCluster.SOON);
            cluster.heal();
            HistoryChecker.Report report = check(load.stop());
            System.out.println("Secured: " + report);
            assertThat(report.unreadable()).isEmpty();
        }
        assertThat(cluster.replicas("s1")).contains(former);
    }

    @Test
    void switchesOverToEachReplicaByName() {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            for (String successor : List.copyOf(cluster.replicas("s1"))) {
                cluster.awaitHealthy();
                Promote.bySwitchover(cluster.rest(), "s1", successor);
                assertThat(cluster.primary("s1")).isEqualTo(successor);
            }
            cluster.awaitHealthy();
            HistoryChecker.Report report = check(load.stop());
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    /**
     * Rotates the password as described in docs/security.md, and rotates it back. Clients keep using connections that
     * authenticated with the first password.
     */
    @Test
    void thePasswordIsChangedWhileClientsWrite() throws IOException {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(100, SystemCluster.SOON);
            changePassword(SECRET, NEXT);
            // This also proves that the agents logged in with the new password; otherwise they could not set the old
            // one.
            changePassword(NEXT, SECRET);
            cluster.awaitHealthy();
            String successor = cluster.replicas("s1").get(0);
            Promote.bySwitchover(cluster.rest(), "s1", successor);
            load.awaitMore(100, SystemCluster.SOON);
            History writes = load.stop();
            assertThat(writes.errors()).isEmpty();
            assertThat(check(writes).clean()).isTrue();
        }
    }

    private void changePassword(String old, String next) throws IOException {
        atEachNode(old, probe -> probe.command("ACL", "SETUSER", "default", ">" + next));
        Files.writeString(cluster.agents().passwordFile(), next);
        atEachNode(
                next,
                probe -> Await.until(
                        SystemCluster.SOON,
                        () -> "the new password at its node",
                        () -> probe.config("masterauth").equals(next)));
        atEachNode(next, probe -> {
            probe.command("ACL", "SETUSER", "default", "<" + old);
            // Only agents use the Unix socket. Killing their connections makes them log in again.
            Matcher overSocket =
                    Pattern.compile(" addr=(\\S+) .* flags=U").matcher((String) probe.command("CLIENT", "LIST"));
            assertThat(overSocket.find()).isTrue();
            assertThat(probe.command("CLIENT", "KILL", "ADDR", overSocket.group(1)))
                    .isNotEqualTo(0L);
        });
    }

    private void atEachNode(String password, Consumer<RedisProbe> step) {
        for (HostAndPort node : cluster.addresses()) {
            try (RedisProbe probe = new RedisProbe(node, Optional.of(password))) {
                step.accept(probe);
            }
        }
    }

    @Test
    void thePasswordIsInNoLog() throws IOException {
        try (Stream<Path> logs = Files.list(cluster.logs())) {
            for (Path log : logs.toList()) {
                assertThat(Files.readString(log)).doesNotContain(SECRET, NEXT);
            }
        }
        assertThat(cluster.rest().get("/v1/status").toString()).doesNotContain(SECRET);
    }

    private HistoryChecker.Report check(History history) {
        return new HistoryChecker(cluster.addresses(), cluster.password()).check(history);
    }
}
