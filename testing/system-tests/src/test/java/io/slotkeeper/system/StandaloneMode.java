package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoadOptions;
import io.slotkeeper.testkit.check.ReplicaCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import redis.clients.jedis.HostAndPort;

/**
 * Groups of servers without cluster mode. The node that acknowledged a write determines its group. Slots mean nothing
 * here, so the loads record the database of a write as its slot.
 *
 * @param groups the expected number of groups
 */
record StandaloneMode(SystemCluster cluster, int groups) implements ServerMode {
    private static final List<Integer> DATABASES = List.of(0, 15);

    @Override
    public List<WriteLoadOptions> loadsOnAllShards(Duration pause) {
        return cluster.shards().stream()
                .flatMap(group -> DATABASES.stream().map(database -> load(seeds(group), database)))
                .map(load -> load.withWriters(1).withPacing(pause.multipliedBy(groups)))
                .toList();
    }

    @Override
    public WriteLoadOptions loadOn(String group, List<HostAndPort> nodes) {
        return load(nodes, 0);
    }

    private WriteLoadOptions load(List<HostAndPort> nodes, int database) {
        return WriteLoadOptions.to(nodes)
                .withSlot(database)
                .withLogin(cluster.login().withDatabase(database));
    }

    @Override
    public List<HostAndPort> seeds(String group) {
        return cluster.agents().inGroup(group).stream()
                .map(agent -> cluster.server(agent).address())
                .toList();
    }

    @Override
    public Predicate<Ack> writesOf(String group) {
        Set<HostAndPort> nodes = Set.copyOf(seeds(group));
        return ack -> nodes.contains(ack.node());
    }

    @Override
    public HistoryChecker.Report check(History history) {
        List<Ack> lost = new ArrayList<>();
        List<Ack> unreadable = new ArrayList<>();
        long checked = 0;
        for (String group : cluster.shards()) {
            HostAndPort primary = cluster.server(cluster.primary(group)).address();
            for (int database : DATABASES) {
                List<Ack> acks = history.acks().stream()
                        .filter(writesOf(group))
                        .filter(ack -> ack.slot() == database)
                        .toList();
                HistoryChecker.Report part =
                        new HistoryChecker(seeds(group), cluster.login().withDatabase(database)).checkOn(primary, acks);
                lost.addAll(part.lost());
                unreadable.addAll(part.unreadable());
                checked += part.acknowledged();
            }
        }
        assertThat(checked)
                .as("writes that were read back")
                .isEqualTo(history.acks().size());
        return new HistoryChecker.Report(checked, lost, unreadable, List.of());
    }

    @Override
    public void assertSameData(String primary, String replica) {
        for (int database : DATABASES) {
            assertThat(ReplicaCheck.differences(
                            cluster.server(primary).address(),
                            cluster.server(replica).address(),
                            cluster.login().withDatabase(database)))
                    .as("keys in database %d in which %s differs from its primary", database, replica)
                    .isEmpty();
        }
    }

    @Override
    public void assertNodesAgree() {
        List<String> names = cluster.shards();
        assertThat(names).as("groups").hasSize(groups);
        names.forEach(this::assertReplicating);
    }

    private void assertReplicating(String group) {
        assertThat(cluster.shard(group).path("state").asText())
                .as("state of " + group)
                .isEqualTo("active");
        String primary = cluster.primary(group);
        List<String> replicas = cluster.replicas(group);
        assertThat(cluster.agents().inGroup(group))
                .filteredOn(agent -> !agent.equals(primary))
                .as("replicas of " + group)
                .containsExactlyInAnyOrderElementsOf(replicas);
        try (RedisProbe probe = cluster.probe(primary)) {
            assertThat(probe.role().primary()).as("%s is a primary", primary).isTrue();
        }
        for (String replica : replicas) {
            try (RedisProbe probe = cluster.probe(replica)) {
                assertThat(((List<?>) probe.command("ROLE")).stream().limit(4).map(String::valueOf))
                        .as("role of " + replica)
                        .containsExactly(
                                "slave",
                                cluster.server(primary).address().getHost(),
                                Integer.toString(cluster.server(primary).port()),
                                "connected");
            }
        }
    }
}
