package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoadOptions;
import io.slotkeeper.testkit.check.ReplicaCheck;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import redis.clients.jedis.HostAndPort;

/** Redis Cluster, where the slot of a key determines its shard. */
record ClusterMode(SystemCluster cluster) implements ServerMode {
    @Override
    public List<WriteLoadOptions> loadsOnAllShards(Duration pause) {
        return List.of(
                WriteLoadOptions.to(cluster.addresses()).withPacing(pause).withLogin(cluster.login()));
    }

    @Override
    public WriteLoadOptions loadOn(String shard, List<HostAndPort> nodes) {
        return WriteLoadOptions.to(nodes)
                .withLogin(cluster.login())
                .withSlot(cluster.shard(shard).path("slots").path(0).path(0).asInt());
    }

    @Override
    public List<HostAndPort> seeds(String shard) {
        return cluster.addresses();
    }

    @Override
    public Predicate<Ack> writesOf(String shard) {
        JsonNode slots = cluster.shard(shard);
        return ack -> SystemCluster.inSlots(slots, ack.slot());
    }

    @Override
    public HistoryChecker.Report check(History history) {
        return cluster.checker().check(history);
    }

    @Override
    public void assertSameData(String primary, String replica) {
        // Otherwise a read can hang Redis 8.8; see docs/design/failover.md.
        try (RedisProbe probe = cluster.probe(replica)) {
            assertThat(probe.clusterNodes())
                    .as("the nodes that %s knows", replica)
                    .noneMatch(node -> !node.primary() && node.slots().count() > 0);
        }
        assertThat(ReplicaCheck.differences(
                        cluster.server(primary).address(),
                        cluster.server(replica).address(),
                        cluster.login()))
                .as("keys in which %s differs from its primary", replica)
                .isEmpty();
    }

    @Override
    public void assertNodesAgree() {
        cluster.agents().names().forEach(this::assertKnowsAll);
    }

    /** Checks that a node sees all others as healthy. Gossip takes a moment to spread that a node is back. */
    private void assertKnowsAll(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            assertThat(probe.clusterInfo("cluster_state"))
                    .as("cluster_state of " + agent)
                    .isEqualTo("ok");
            assertThat(probe.clusterNodes())
                    .as("CLUSTER NODES of " + agent)
                    .hasSize(cluster.agents().names().size())
                    .noneMatch(node -> node.failing());
        }
    }
}
