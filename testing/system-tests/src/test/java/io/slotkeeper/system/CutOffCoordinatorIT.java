package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.TestNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/**
 * Clients reach a coordinator that has no leader. It must send them elsewhere if the others have replaced a primary, and
 * must keep naming the running primaries if the quorum is lost. Each test runs all faults on one installation, because
 * it is slow to start.
 */
@Tag("faults")
@ExtendWith(PrintLogs.class)
class CutOffCoordinatorIT implements PrintLogs.Source {
    /** Longer than a coordinator needs to miss its leader, and then to miss evidence. */
    private static final Duration UNTIL_REFUSAL = Duration.ofSeconds(7);

    private SystemCluster cluster;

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

    @Test
    void groups() {
        runFaults(SystemOptions.ofGroups("cut-off-groups", List.of("s1", "s2"), 1));
    }

    @Test
    @Tag("long")
    void clusterMode() {
        runFaults(SystemOptions.of("cut-off-cluster", 2, 1));
    }

    private void runFaults(SystemOptions options) {
        assumeThat(TestNetwork.missing()).as("test networks").isEmpty();
        TestNetwork network = TestNetwork.create(List.of("c1", "c2", "c3", "a1", "a2", "a3", "a4"));
        cluster = SystemCluster.start(options.withCoordinators(3).withHostLayout(HostLayout.on(network)));
        List<Runnable> faults = List.of(
                this::aFormerLeaderMissesASwitchoverAndRestarts,
                this::aFollowerThatReceivesNothingMissesACrash,
                this::aFollowerThatCannotSendMissesAPartition,
                this::theQuorumIsLost);
        for (Runnable fault : faults) {
            cluster.heal();
            cluster.shards().forEach(cluster::awaitReplicated);
            cluster.coordinatorIds()
                    .forEach(id -> Await.asserted(START, () -> assertNames(id, "s1", cluster.primary("s1"))));
            fault.run();
        }
    }

    private void aFormerLeaderMissesASwitchoverAndRestarts() {
        String cutOff = cluster.leader();
        String successor = cluster.replicas("s1").get(0);
        String untouched = cluster.primary("s2");
        cluster.network().cutBetween(hosts(Stream.of(cutOff)), hosts(others(cutOff)));
        awaitLeaderless(cutOff);
        try (Jedis subscriber = port(cutOff)) {
            CompletableFuture<Void> subscription = subscribe(subscriber);

            Await.asserted(
                    START,
                    () -> assertThat(majority(cutOff)
                                    .get("/v1/status")
                                    .path("leader")
                                    .asText())
                            .isIn(others(cutOff).toList()));
            Promote.bySwitchover(majority(cutOff), "s1");

            assertThat(subscription).failsWithin(START);
        }
        assertSentElsewhere(cutOff, successor);
        // Groups are independent, but a coordinator without the whole map of a cluster refuses even the login.
        if (cluster.mode() instanceof StandaloneMode) {
            Await.asserted(START, () -> assertNames(cutOff, "s2", untouched));
        } else {
            assertThatThrownBy(() -> ask(cutOff, "PING")).hasMessageStartingWith("LOADING");
        }

        cluster.coordinator(cutOff).kill9();
        cluster.coordinator(cutOff).start();
        assertSentElsewhere(cutOff, successor);
    }

    private void aFollowerThatReceivesNothingMissesACrash() {
        String cutOff = cluster.followers().get(0);
        String primary = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        cluster.network()
                .cutTowards(
                        hosts(Stream.concat(others(cutOff), Stream.of("a1", "a2", "a3", "a4"))),
                        hosts(Stream.of(cutOff)));
        cluster.server(primary).kill9();

        assertSentElsewhere(cutOff, successor);
    }

    private void aFollowerThatCannotSendMissesAPartition() {
        String cutOff = cluster.followers().get(0);
        String primary = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        cluster.network().cutTowards(hosts(Stream.of(cutOff)), hosts(others(cutOff)));
        awaitLeaderless(cutOff);
        cluster.network().cut(cluster.host(primary));

        assertSentElsewhere(cutOff, successor);
    }

    private void theQuorumIsLost() {
        String survivor = cluster.followers().get(0);
        String primary = cluster.primary("s1");
        List<String> secondShard =
                List.of(cluster.primary("s2"), cluster.replicas("s2").get(0));
        others(survivor).forEach(id -> cluster.coordinator(id).kill9());
        awaitLeaderless(survivor);
        assertNames(survivor, "s2", secondShard.get(0));

        secondShard.forEach(agent -> cluster.agent(agent).kill9());
        secondShard.forEach(agent -> cluster.server(agent).kill9());
        Await.throughout(UNTIL_REFUSAL, () -> assertServes(survivor, primary));

        if (cluster.rest(survivor).get("/v1/status").path("mode").asText().equals("standalone")) {
            cluster.agent(primary).kill9();
            Await.throughout(UNTIL_REFUSAL, () -> assertServes(survivor, primary));
        }
    }

    private void assertServes(String coordinator, String primary) {
        assertNames(coordinator, "s1", primary);
        try (Jedis port = port(coordinator)) {
            assertThat(port.ping()).isEqualTo("PONG");
        }
        assertThat(cluster.rest(coordinator).exchange("/v1/slots").status()).isEqualTo(200);
    }

    private void assertSentElsewhere(String cutOff, String successor) {
        Await.asserted(START, () -> {
            others(cutOff).forEach(id -> assertNames(id, "s1", successor));
            assertThatThrownBy(() -> ask(cutOff, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "s1"))
                    .hasMessageStartingWith("LOADING");
            assertThatThrownBy(() -> ask(cutOff, "CLUSTER", "SLOTS"))
                    .hasMessageMatching("(LOADING|ERR unknown command).*");
            Stream.of("/v1/slots", "/v1/shards/s1", "/health/ready")
                    .forEach(path -> assertThat(
                                    cluster.rest(cutOff).exchange(path).status())
                            .as(path)
                            .isEqualTo(503));
        });
        List<String> inOrder = Stream.concat(Stream.of(cutOff), others(cutOff)).toList();
        String urls = inOrder.stream().map(id -> cluster.rest(id).base()).collect(Collectors.joining(","));
        Await.asserted(START, () -> {
            assertThat(CommandResult.runInProcess(urls, "status", "-o", "json")
                            .json()
                            .path("id")
                            .asText())
                    .isIn(others(cutOff).toList());
            assertThat(serverFoundByLettuce(inOrder))
                    .contains("tcp_port:" + cluster.server(successor).port(), "role:master");
        });
    }

    /** Lettuce moves on only if a handshake fails, which is the hardest case among the Sentinel clients. */
    private String serverFoundByLettuce(List<String> coordinators) {
        RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId("s1").withTimeout(Duration.ofSeconds(5));
        coordinators.stream()
                .map(cluster.coordinators()::topology)
                .forEach(address -> uri.withSentinel(ClientSettings.lettuce(address, cluster.login())));
        try (RedisClient client = RedisClient.create(ClientSettings.lettuce(uri, cluster.login()))) {
            return client.connect().sync().info();
        } catch (RedisException e) {
            return e.toString();
        }
    }

    private void assertNames(String coordinator, String shard, String agent) {
        HostAndPort address = cluster.server(agent).address();
        try (Jedis port = port(coordinator)) {
            assertThat(port.sentinelGetMasterAddrByName(shard))
                    .containsExactly(address.getHost(), Integer.toString(address.getPort()));
        }
    }

    private static CompletableFuture<Void> subscribe(Jedis port) {
        JedisPubSub listener = new JedisPubSub() {};
        CompletableFuture<Void> ended = CompletableFuture.runAsync(() -> port.subscribe(listener, "+switch-master"));
        Await.until(START, () -> "the subscription", listener::isSubscribed);
        return ended;
    }

    private void awaitLeaderless(String coordinator) {
        Await.asserted(
                START,
                () -> assertThat(cluster.rest(coordinator)
                                .exchange("/v1/status")
                                .headers()
                                .allValues("Slotkeeper-Leader"))
                        .containsExactly("none"));
    }

    /** A coordinator that accepts no clients refuses the login already. */
    private Object ask(String coordinator, String... command) {
        try (RedisProbe port = new RedisProbe(cluster.coordinators().topology(coordinator), cluster.login())) {
            return port.command(command);
        }
    }

    private Jedis port(String coordinator) {
        return cluster.jedis(cluster.coordinators().topology(coordinator));
    }

    private Rest majority(String cutOff) {
        return cluster.rest(others(cutOff).findFirst().orElseThrow());
    }

    private Stream<String> others(String coordinator) {
        return cluster.coordinatorIds().stream().filter(id -> !id.equals(coordinator));
    }

    private Set<Host> hosts(Stream<String> members) {
        return members.map(cluster::host).collect(Collectors.toSet());
    }
}
