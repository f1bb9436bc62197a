package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Many groups share three coordinators, and five primaries crash at once. */
class ManyGroupsIT {
    private static final String GROUPS = "slotkeeper.groups";
    private static final int CRASHES = 5;

    @Test
    void fiveGroupsFailOverAndTheOthersSeeNoError() throws Exception {
        int count = Integer.getInteger(GROUPS, 0);
        assumeTrue(count > CRASHES, "needs two cores to itself; run this test alone, with -D" + GROUPS + "=8");
        List<String> names = IntStream.range(0, count).mapToObj(i -> "g" + i).toList();
        // With TLS, the handshakes of so many cold JVMs would saturate two cores.
        SystemOptions options = SystemOptions.ofGroups("many-groups", names, 1)
                .withSecurity(Security.password(Security.PASSWORD))
                .withCoordinators(3)
                .withSeparateAgents();
        try (SystemCluster cluster = SystemCluster.start(options)) {
            awaitRegularLeases(cluster);
            List<String> crashing = names.subList(0, CRASHES);
            List<String> successors = crashing.stream()
                    .map(group -> cluster.replicas(group).get(0))
                    .toList();
            List<Jedis> others = names.subList(CRASHES, count).stream()
                    .map(group -> connect(cluster, new ShardFixture(cluster, group).primary()))
                    .toList();
            List<RedisServer> primaries = crashing.stream()
                    .map(group -> cluster.server(new ShardFixture(cluster, group).primary()))
                    .toList();

            long start = System.nanoTime();
            primaries.forEach(
                    primary -> ProcessHandle.of(primary.pid()).orElseThrow().destroyForcibly());
            List<String> waiting = new ArrayList<>(successors);
            Await.until(SystemCluster.SOON, () -> waiting.size() + " successors reject writes", () -> {
                others.forEach(client -> assertThat(client.set("key", "value")).isEqualTo("OK"));
                waiting.removeIf(agent -> acceptsWrite(cluster, agent));
                return waiting.isEmpty();
            });
            System.out.println("FIGURE " + CRASHES + " of " + count + " groups accept writes again after "
                    + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
            others.forEach(Jedis::close);
        }
    }

    /** The start of so many JVMs saturates the machine for minutes. The leases stay extended until that is over. */
    private static void awaitRegularLeases(SystemCluster cluster) {
        cluster.awaitIdle();
        Await.until(
                SystemCluster.START,
                () -> "leases of the default length",
                () -> cluster.rest().get("/v1/shards").findValues("leaseMillis").stream()
                        .allMatch(lease ->
                                lease.asLong() <= LeaseTiming.defaults().leaseMillis()));
    }

    private static Jedis connect(SystemCluster cluster, String agent) {
        return cluster.jedis(cluster.server(agent).address());
    }

    /** A promotion closes the connections, so each attempt opens its own. */
    private static boolean acceptsWrite(SystemCluster cluster, String agent) {
        try (Jedis client = connect(cluster, agent)) {
            return "OK".equals(client.set("key", "value"));
        } catch (JedisException refused) {
            return false;
        }
    }
}
