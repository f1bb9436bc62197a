package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Tests clients that are configured with only the topology port of a coordinator. */
@OnSharedCluster
class TopologyPortIT {
    /** Keys that are spread over the whole slot range. */
    private static final List<String> KEYS =
            IntStream.range(0, 60).mapToObj(i -> "topology:" + i).toList();

    @Test
    void redisCliIsRedirected(SystemCluster cluster) throws Exception {
        assumeThat(ClusterChecks.redisCliInstalled())
                .as("redis-cli is on the PATH")
                .isTrue();
        String key = KEYS.get(0);
        assertThat(redisCli(cluster, "-c", "SET", key, "by hand")).contains("OK");
        assertThat(redisCli(cluster, "-c", "GET", key)).contains("by hand");
        assertThat(redisCli(cluster, "GET", key)).startsWith("MOVED " + KeySlot.of(key) + " ");
        ClusterChecks.assertCleanForRedisCli(cluster, cluster.coordinators().topology("c1"));
    }

    private static String redisCli(SystemCluster cluster, String... arguments)
            throws IOException, InterruptedException {
        HostAndPort topology = cluster.coordinators().topology("c1");
        List<String> command = Stream.concat(
                        Stream.of("-h", topology.getHost(), "-p", Integer.toString(topology.getPort())),
                        Stream.of(arguments))
                .toList();
        Process process = ClusterChecks.redisCli(cluster, command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).as("redis-cli exits").isTrue();
        return output;
    }

    @Test
    void jedisDiscoversTheClusterAndFollowsAFailover(SystemCluster cluster) {
        try (UnifiedJedis client =
                cluster.login().clusterClient(List.of(cluster.coordinators().topology("c1")))) {
            KEYS.forEach(key -> client.set(key, "jedis"));
            cluster.server(cluster.primary("s1")).kill9();
            Await.asserted(SystemCluster.SOON, () -> KEYS.forEach(key -> client.set(key, "still jedis")));
            assertThat(KEYS).allMatch(key -> client.get(key).equals("still jedis"));
        }
    }

    /** None of the shard's addresses that the client first discovered is valid any more. */
    @Test
    void jedisFindsAShardAfterAllItsNodesChangeAddress(SystemCluster cluster) {
        try (UnifiedJedis client =
                cluster.login().clusterClient(List.of(cluster.coordinators().topology("c1")))) {
            KEYS.forEach(key -> client.set(key, "here"));
            for (String agent :
                    List.of(cluster.primary("s1"), cluster.replicas("s1").get(0))) {
                cluster.agents().move(agent);
                cluster.heal();
            }
            Await.asserted(SystemCluster.SOON, () -> KEYS.forEach(key -> client.set(key, "there")));
            assertThat(KEYS).allMatch(key -> client.get(key).equals("there"));
        }
    }

    /** Dynamic refresh sources are off, so the client learns every change from the coordinator. */
    @Test
    void lettuceFollowsTheCoordinatorAlone(SystemCluster cluster) {
        HostAndPort topology = cluster.coordinators().topology("c1");
        RedisClusterClient client = RedisClusterClient.create(ClientSettings.lettuce(topology, cluster.login()));
        try {
            client.setOptions(ClusterClientOptions.builder()
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .dynamicRefreshSources(false)
                            .enablePeriodicRefresh(Duration.ofMillis(500))
                            .build())
                    .build());
            RedisAdvancedClusterCommands<String, String> commands =
                    client.connect().sync();
            KEYS.forEach(key -> commands.set(key, "lettuce"));
            Promote.bySwitchover(cluster.rest(), "s2");
            String primary = cluster.nodeId(cluster.primary("s2"));
            Await.until(
                    SystemCluster.SOON,
                    () -> "primary " + primary + " in " + client.getPartitions(),
                    () -> client.getPartitions()
                            .getPartitionByNodeId(primary)
                            .getRole()
                            .isUpstream());
            assertThat(KEYS).allMatch(key -> commands.get(key).equals("lettuce"));
        } finally {
            client.shutdown(0, 2, TimeUnit.SECONDS);
        }
    }

    @Test
    void aSentinelClientFollowsAShard(SystemCluster cluster) {
        String key = keyOf(cluster, "s1");
        try (RedisSentinelClient client = RedisSentinelClient.builder()
                .masterName("s1")
                .clientConfig(cluster.login().jedisConfig().build())
                .sentinelClientConfig(cluster.login().jedisConfig().resp2().build())
                .sentinels(Set.of(cluster.coordinators().topology("c1")))
                .build()) {
            assertThat(client.getCurrentMaster())
                    .isEqualTo(cluster.server(cluster.primary("s1")).address());
            cluster.server(cluster.primary("s1")).kill9();
            Await.asserted(SystemCluster.SOON, () -> client.set(key, "1"));
            assertThat(client.getCurrentMaster())
                    .isEqualTo(cluster.server(cluster.primary("s1")).address());
        }
    }

    /**
     * The probe stands for the Sentinel clients that look up the primary once and ignore {@code MOVED}. The cluster
     * client does not resend writes, so it would fail if its connection closed with a command in flight.
     */
    @Test
    void aSwitchoverDisconnectsSentinelClientsButFailsNoClusterClient(SystemCluster cluster) {
        String key = keyOf(cluster, "s2") + ":counter";
        String follower = cluster.coordinators().ids().stream()
                .filter(id -> !id.equals(cluster.coordinators().leader()))
                .findFirst()
                .orElse("c1");
        try (RedisProbe sentinel = new RedisProbe(cluster.coordinators().topology(follower), cluster.login());
                RedisProbe oldPrimary = new RedisProbe(sentinelLookup(sentinel, "s2"), cluster.login());
                SlotMapSubscription slots =
                        SlotMapSubscription.to(Coordinators.at("http://127.0.0.1:" + cluster.httpPort()));
                UnifiedJedis client = JedisAdapter.following(slots, Set.copyOf(cluster.addresses()))
                        .withConfig(cluster.login().jedisConfig().build())
                        .builder()
                        .build()) {
            oldPrimary.command("DEL", key);
            AtomicBoolean writing = new AtomicBoolean(true);
            CompletableFuture<Long> increments = CompletableFuture.supplyAsync(
                    () -> {
                        long count = 0;
                        for (; writing.get(); count++) {
                            client.incr(key);
                        }
                        return count;
                    },
                    task -> new Thread(task).start());
            try {
                Promote.bySwitchover(cluster.rest(), "s2");
                Await.asserted(
                        SystemCluster.SOON,
                        () -> assertThatThrownBy(() -> oldPrimary.command("PING"))
                                .isInstanceOf(JedisConnectionException.class));
            } finally {
                writing.set(false);
            }

            assertThat(increments.join()).isEqualTo(Long.parseLong(client.get(key)));
        }
    }

    private static HostAndPort sentinelLookup(RedisProbe sentinel, String shard) {
        List<?> address = (List<?>) sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", shard);
        return new HostAndPort((String) address.get(0), Integer.parseInt((String) address.get(1)));
    }

    @Test
    void theSlotMapHasTheNameThatANodeAnnounces(SystemCluster cluster) {
        String agent = cluster.primary("s3");
        try (RedisProbe node = cluster.probe(agent)) {
            assumeThat(node.info("redis_version"))
                    .as("Redis version; cluster-announce-hostname needs 7.0")
                    .doesNotStartWith("6.");
            node.command("CONFIG", "SET", "cluster-announce-hostname", "node.example");
            Await.until(
                    SystemCluster.SOON,
                    () -> "a name in " + cluster.shard("s3"),
                    () -> externalHost(cluster, agent).equals("node.example"));
            node.command("CONFIG", "SET", "cluster-announce-hostname", "");
            Await.until(
                    SystemCluster.SOON,
                    () -> "no name in " + cluster.shard("s3"),
                    () -> externalHost(cluster, agent).isEmpty());
        }
    }

    /**
     * The external address here is just another name for the same host. It works the same when external clients cannot
     * reach the internal addresses.
     */
    @Test
    void anAdapterUsesTheExternalAddresses(SystemCluster cluster) {
        String agent = cluster.primary("s3");
        String key = keyOf(cluster, "s3");
        try (RedisProbe node = cluster.probe(agent);
                SlotMapSubscription slots =
                        SlotMapSubscription.to(Coordinators.at("http://127.0.0.1:" + cluster.httpPort())
                                .withOutsideAddresses());
                UnifiedJedis client = JedisAdapter.following(slots, Set.copyOf(cluster.addresses()))
                        .withConfig(cluster.login().jedisConfig().build())
                        .builder()
                        .build()) {
            assumeThat(node.info("redis_version"))
                    .as("Redis version; cluster-announce-hostname needs 7.0")
                    .doesNotStartWith("6.");
            node.command("CONFIG", "SET", "cluster-announce-hostname", "localhost");
            Await.until(
                    SystemCluster.SOON,
                    () -> slots.map().toString(),
                    () -> slots.primaryOf(key)
                            .filter(primary -> primary.host().equals("localhost"))
                            .isPresent());
            client.set(key, "from outside");
            assertThat(client.get(key)).isEqualTo("from outside");
            node.command("CONFIG", "SET", "cluster-announce-hostname", "");
        }
    }

    /** Returns a key of the shard. Earlier tests on the shared cluster may have migrated any slot. */
    private static String keyOf(SystemCluster cluster, String shard) {
        int slot = cluster.shard(shard).path("slots").path(0).path(0).asInt();
        return "{" + HashTags.forSlot(slot) + "}key";
    }

    private static String externalHost(SystemCluster cluster, String agent) {
        JsonNode primary = cluster.shard("s3").path("primary");
        assertThat(primary.path("id").asText()).isEqualTo(cluster.nodeId(agent));
        return primary.path("outside").path("host").asText();
    }
}
