package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisConf;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;

/** Injects faults into one of two groups that share a coordinator. The servers have a password and no persistence. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class StandaloneIT implements PrintLogs.Source {
    private static final String GROUP = "orders";
    private static final String OTHER = "sessions";

    /** A server checks once a second whether a full sync can start. */
    private static final Duration LONGER_THAN_A_SYNC = Duration.ofMillis(1_500);

    private final Map<String, RedisServerOptions> original = new HashMap<>();
    private SystemCluster cluster;

    @BeforeAll
    void start() {
        cluster = SystemCluster.start(
                SystemOptions.ofGroups("standalone", List.of(GROUP, OTHER), 2).withSeparateAgents());
        cluster.agents()
                .names()
                .forEach(agent -> original.put(agent, cluster.server(agent).options()));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @BeforeEach
    void heal() {
        cluster.heal();
        cluster.shards().forEach(cluster::awaitReplicated);
    }

    @Test
    void aCrashedPrimaryIsReplacedAndRejoinsAsAReplica() {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica(GROUP)) {
            String former = workload.primary(GROUP);
            long fault = cluster.server(former).kill9();

            Duration writable = workload.awaitReplicaWritable(GROUP, fault);
            FaultTimings.add("standalone primary killed: writable", writable, Duration.ofMillis(50));
            workload.allowLoss(GROUP, fault);
            restartEmpty(former);
            workload.verify();

            assertThat(cluster.replicas(GROUP)).contains(former);
            assertThat(workload.elections(OTHER)).isEmpty();
            assertThat(sentinelLookup())
                    .isEqualTo(cluster.server(cluster.primary(GROUP)).address());
        }
    }

    @Test
    void aFrozenPrimaryIsReplaced() {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica(GROUP)) {
            RedisServer primary = cluster.server(workload.primary(GROUP));
            long fault = System.nanoTime();
            primary.sigstop();

            workload.awaitReplicaWritable(GROUP, fault);
            primary.sigcontUnlessKilled();
            workload.allowLoss(GROUP, fault);
            workload.verify();
        }
    }

    @Test
    void switchoversLoseNothing() {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica(GROUP)) {
            for (String target : Stream.concat(cluster.replicas(GROUP).stream(), Stream.of(workload.primary(GROUP)))
                    .toList()) {
                Promote.bySwitchover(cluster.rest(), GROUP, target);
                workload.awaitMore(50);
                assertThat(cluster.primary(GROUP)).isEqualTo(target);
            }

            assertThat(workload.verify().lost()).isEmpty();
            assertThat(workload.elections(OTHER)).isEmpty();
        }
    }

    @Test
    void subscribersAndBlockedClientsMoveToTheNewPrimary() {
        try (WaitingClient subscriber = WaitingClient.subscribe(this::sentinelLookup, cluster.login(), "news");
                WaitingClient consumer = WaitingClient.pop(this::sentinelLookup, cluster.login(), "jobs")) {
            awaitWaitingClients();
            // The clients reconnect so quickly that the lookup often still returns the old primary.
            for (int round = 0; round < 3; round++) {
                Promote.bySwitchover(cluster.rest(), GROUP);
                awaitWaitingClients();
            }

            try (RedisProbe primary = cluster.probe(cluster.primary(GROUP))) {
                primary.command("PUBLISH", "news", "hello");
                primary.command("RPUSH", "jobs", "work");
            }
            Await.asserted(SOON, () -> assertThat(subscriber.received()).containsExactly("hello"));
            Await.asserted(SOON, () -> assertThat(consumer.received()).containsExactly("work"));
        }
    }

    private void awaitWaitingClients() {
        Await.asserted(SOON, () -> {
            try (RedisProbe primary = cluster.probe(cluster.primary(GROUP))) {
                assertThat(primary.command("PUBSUB", "NUMSUB", "news")).isEqualTo(List.of("news", 1L));
                assertThat(((String) primary.command("CLIENT", "LIST")).lines())
                        .filteredOn(client -> client.contains(" cmd=blpop "))
                        .singleElement()
                        .asString()
                        .contains(" flags=b ");
            }
        });
    }

    @Test
    void aPrimaryThatRestartsEmptyIsReplaced() {
        History history = write();
        String former = cluster.primary(GROUP);

        restartEmpty(former);

        assertReplaced(former, history);
    }

    @Test
    void aPrimaryThatRestartsEmptyWipesNoReplicaWhileItsAgentIsDown() {
        History history = write();
        String former = cluster.primary(GROUP);
        Map<String, String> digests = replicaDigests();

        cluster.agent(former).kill9();
        restartEmpty(former);

        assertRejectsWrites(former);
        assertKeepData(digests);
        assertReplaced(former, history);
    }

    @Test
    void aPrimaryThatRestartsEmptyWipesNoReplicaWhileAllCoordinatorsAreDown() {
        History history = write();
        String former = cluster.primary(GROUP);
        Map<String, String> digests = replicaDigests();

        cluster.coordinator().kill9();
        restartEmpty(former);

        try (RedisProbe probe = cluster.probe(former)) {
            Await.asserted(
                    SOON,
                    () -> assertThat((String) probe.command("INFO", "errorstats"))
                            .as("refused sync requests")
                            .containsPattern("NOMASTERLINK:count=([2-9]|[0-9]{2})"));
            assertKeepData(digests);
            assertThat(probe.config("repl-diskless-sync-delay"))
                    .isEqualTo(Integer.toString(RedisConf.SYNC_GUARD_SECONDS));
        }
        assertRejectsWrites(former);
        assertReplaced(former, history);
    }

    /** The line was right before a failover. Now the primary restarts as a replica of its own replica. */
    @Test
    void aPrimaryThatRestartsWithAnOutdatedReplicaofLineIsReplaced() {
        History history = write();
        String former = cluster.primary(GROUP);
        String replica = cluster.replicas(GROUP).get(0);

        // Without the coordinator, no failover comes before the restart.
        cluster.coordinator().kill9();
        restartEmptyAsReplicaOf(former, replica);

        assertReplaced(former, history);
    }

    @Test
    void aReplicaThatRestartsWithAnOutdatedReplicaofLineFollowsThePrimary() {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica(GROUP)) {
            List<String> replicas = cluster.replicas(GROUP);

            restartEmptyAsReplicaOf(replicas.get(0), replicas.get(1));

            workload.verify();
            assertThat(workload.elections(GROUP)).isEmpty();
        }
    }

    /** Without a {@code replicaof} line, the server starts as a primary. Any write that it accepted would be lost. */
    @Test
    void aReplicaThatRestartsAsAPrimaryAcceptsNoWrite() {
        try (FaultWorkload workload = FaultWorkload.start(cluster).writeToReplica(GROUP)) {
            restartEmpty(cluster.replicas(GROUP).get(0));

            workload.verify();
            assertThat(workload.elections(GROUP)).isEmpty();
        }
    }

    @Test
    void foreignDataOnThePrimaryReachesNoReplica() {
        History history = write();
        String former = cluster.primary(GROUP);
        Map<String, String> digests = replicaDigests();
        awaitSyncsOnDemand(former);
        cluster.agent(former).kill9();

        syncFromUnrelatedServer(former, () -> assertKeepData(digests));
        cluster.startMissing();

        replaceForeignData(former);
        assertReplaced(former, history);
    }

    @Test
    void aReplicaWithForeignDataIsNotPromoted() {
        History history = write();
        String former = cluster.primary(GROUP);
        String misled = cluster.replicas(GROUP).get(0);
        String sibling = cluster.replicas(GROUP).get(1);
        cluster.agent(misled).kill9();
        syncFromUnrelatedServer(misled, () -> {});
        cluster.startMissing();
        awaitForeignData();

        cluster.server(former).kill9();
        Await.asserted(SOON, () -> assertThat(cluster.primary(GROUP)).isEqualTo(sibling));

        replaceForeignData(misled);
        assertReplaced(former, history);
    }

    private void awaitSyncsOnDemand(String primary) {
        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(
                    SOON, () -> assertThat(probe.config(SyncGuard.SETTING)).isEqualTo(SyncGuard.ON_DEMAND.value()));
        }
    }

    /** Runs {@code REPLICAOF} with a server outside the group, and then the check while that server still runs. */
    private void syncFromUnrelatedServer(String agent, Runnable check) {
        int port = FreePorts.reserve();
        RedisServerOptions options = RedisServerOptions.standaloneIn(
                        cluster.scratch().resolve("unrelated-" + port), port)
                .withRedisDefaults()
                .withLine("repl-diskless-sync-delay 0");
        try (RedisServer unrelated = new RedisServer(RedisBinary.find(), cluster.protect(options))
                        .start()
                        .awaitAnswering(SOON);
                RedisProbe source = new RedisProbe(unrelated.address(), cluster.login());
                RedisProbe node = cluster.probe(agent)) {
            source.command("SET", "foreign", "1");
            node.command("REPLICAOF", unrelated.address().getHost(), Integer.toString(port));
            Await.asserted(
                    SOON, () -> assertThat(node.command("EXISTS", "foreign")).isEqualTo(1L));
            check.run();
        } finally {
            FreePorts.release(port);
        }
    }

    private void awaitForeignData() {
        Await.asserted(
                SOON,
                () -> assertThat(cluster.rest().get("/v1/shards/" + GROUP).toString())
                        .contains("FOREIGN_DATA"));
    }

    /** Checks that the node still has its foreign key, and gives it up with the command from the status. */
    private void replaceForeignData(String agent) {
        awaitForeignData();
        Await.asserted(SOON, () -> assertThat(cluster.primary(GROUP)).isNotEqualTo(agent));
        try (RedisProbe probe = cluster.probe(agent)) {
            assertThat(probe.command("EXISTS", "foreign")).isEqualTo(1L);
        }
        CommandResult result = Promote.byCommand(cluster, "failover", GROUP, "--to", cluster.primary(GROUP));
        assertThat(result.code()).as(result.toString()).isZero();
    }

    @Test
    void thePasswordAppearsInNoLogOrResponse() throws IOException {
        assertThat(cluster.rest().get("/v1/status").toString())
                .contains(GROUP)
                .doesNotContain(Security.PASSWORD, Security.AGENT_PASSWORD);
        assertThat(cluster.history(0).toString()).doesNotContain(Security.PASSWORD, Security.AGENT_PASSWORD);
        try (Stream<Path> logs = Files.list(cluster.logs())) {
            assertThat(logs)
                    .isNotEmpty()
                    .allSatisfy(log ->
                            assertThat(log).content().doesNotContain(Security.PASSWORD, Security.AGENT_PASSWORD));
        }
    }

    private HostAndPort sentinelLookup() {
        try (RedisProbe sentinel = new RedisProbe(cluster.coordinators().topology("c1"), cluster.login())) {
            List<?> address = (List<?>) sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", GROUP);
            return new HostAndPort((String) address.get(0), Integer.parseInt((String) address.get(1)));
        }
    }

    private void restartEmpty(String agent) {
        cluster.agents().restartEmpty(agent, current -> original.get(agent)).awaitAnswering(SOON);
    }

    private void restartEmptyAsReplicaOf(String agent, String other) {
        HostAndPort address = cluster.server(other).address();
        cluster.agents()
                .restartEmpty(agent, current -> original.get(agent).withReplicaOf(address.getHost(), address.getPort()))
                .awaitAnswering(SOON);
    }

    /** Writes to all groups, and waits until the replicas have every write. */
    private History write() {
        List<WriteLoad> loads = cluster.mode().loadsOnAllShards(Duration.ofMillis(1)).stream()
                .map(WriteLoad::start)
                .toList();
        try {
            loads.forEach(load -> load.awaitMore(20, SOON));
            History history = History.of(loads.stream().map(WriteLoad::stop).toList());
            cluster.shards().forEach(cluster::awaitReplicated);
            return history;
        } finally {
            loads.forEach(WriteLoad::close);
        }
    }

    private Map<String, String> replicaDigests() {
        Map<String, String> digests = new HashMap<>();
        cluster.replicas(GROUP).forEach(replica -> digests.put(replica, digest(replica)));
        return digests;
    }

    private void assertKeepData(Map<String, String> digests) {
        Await.throughout(
                LONGER_THAN_A_SYNC,
                () -> digests.forEach((agent, before) ->
                        assertThat(digest(agent)).as("digest of " + agent).isEqualTo(before)));
    }

    /** Returns a hash of all keys and values in all databases. */
    private String digest(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return (String) probe.command("DEBUG", "DIGEST");
        }
    }

    private void assertRejectsWrites(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            assertThatThrownBy(() -> probe.command("SET", "key", "value")).hasMessageContaining("READONLY");
        }
    }

    private void assertReplaced(String former, History history) {
        cluster.heal();
        assertThat(cluster.replicas(GROUP)).contains(former);
        HistoryChecker.Report report = cluster.mode().check(history);
        assertThat(report.clean()).as(report.toString()).isTrue();
        String primary = cluster.primary(GROUP);
        Await.asserted(
                SOON,
                () -> cluster.replicas(GROUP).forEach(replica -> cluster.mode().assertSameData(primary, replica)));
    }
}
