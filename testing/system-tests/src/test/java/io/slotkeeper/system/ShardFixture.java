package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import redis.clients.jedis.exceptions.JedisException;

/** One shard or group of a {@link SystemCluster}. No method depends on the health of other shards. */
final class ShardFixture {
    private final SystemCluster cluster;
    private final String id;
    private final String hashTag;
    private final List<String> agents = new ArrayList<>();

    ShardFixture(SystemCluster cluster, String id) {
        this.cluster = cluster;
        this.id = id;
        this.hashTag = HashTags.forSlot(entry().path("slots").path(0).path(0).asInt());
        agents.add(cluster.primary(id));
        agents.addAll(cluster.replicas(id));
    }

    SystemCluster cluster() {
        return cluster;
    }

    String id() {
        return id;
    }

    List<String> agents() {
        return List.copyOf(agents);
    }

    /** Returns the shard's status, which includes its entry in the slot map. */
    JsonNode entry() {
        return cluster.shard(id);
    }

    String primary() {
        return cluster.primary(id);
    }

    /** Returns a key that belongs to the shard. */
    String key(String name) {
        return "{" + hashTag + "}" + name;
    }

    /** Runs a command on the node of an agent. */
    Object command(String agent, String... words) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return probe.command(words);
        }
    }

    boolean acceptsWrites(String agent) {
        try {
            return "OK".equals(command(agent, "SET", key("probe"), "1"));
        } catch (JedisException refused) {
            return false;
        }
    }

    /** Disconnects a replica from its primary, and gives it a login that the primary rejects. */
    void dropLink(String replica) {
        // The agent would repair a wrong password of its own user.
        command(replica, "CONFIG", "SET", "masteruser", "no-such-user");
        command(replica, "CONFIG", "SET", "masterauth", "not-the-password");
        command(replica, "CLIENT", "KILL", "TYPE", "master");
    }

    void restoreLink(String replica) {
        command(replica, "CONFIG", "SET", "masterauth", cluster.password().orElse(""));
        command(replica, "CONFIG", "SET", "masteruser", "");
    }

    void startMissing() {
        agents.stream().map(cluster::server).filter(node -> !node.isAlive()).forEach(RedisServer::start);
    }

    /** Restarts stopped nodes, and waits until the primary accepts writes and all replicas follow it. */
    void heal() {
        Await.asserted(SOON, () -> {
            startMissing();
            JsonNode entry = entry();
            assertThat(entry.path("state").asText()).as("state of %s", entry).isEqualTo("active");
            assertThat(entry.path("refusal").asText())
                    .as("refusal of %s", entry)
                    .isEmpty();
            assertThat(entry.findValues("down")).as("down nodes of %s", entry).isEmpty();
            String primary = primary();
            assertThat(acceptsWrites(primary)).as("%s accepts writes", primary).isTrue();
            assertThat(command(primary, "INFO", "replication").toString().lines())
                    .filteredOn(line -> line.contains("state=online"))
                    .hasSize(agents.size() - 1);
        });
    }

    /**
     * Waits until the primary has had a lease, which a shard that has just been formed may still lack. Its agent then notes the
     * primary's stream in a file.
     */
    void awaitFirstLease() {
        String primary = primary();
        Path noted = cluster.server(primary)
                .options()
                .directory()
                .resolve(Path.of("slotkeeper-lost-writes", primary, "served-stream"));
        Await.asserted(SOON, () -> assertThat(noted).exists());
    }

    /** Waits until the in-sync set has exactly these members, and {@code acks} matches it. */
    void awaitInSync(List<String> members) {
        List<String> ids = members.stream().map(cluster::nodeId).toList();
        Await.asserted(SOON, () -> {
            JsonNode entry = entry();
            assertThat(entry.path("inSync"))
                    .as("in-sync set of %s", entry)
                    .extracting(JsonNode::asText)
                    .containsExactlyInAnyOrderElementsOf(ids);
            assertThat(entry.path("acks").asInt()).as("acks of %s", entry).isEqualTo(Math.max(1, ids.size()));
        });
    }

    /** Returns the shard's history events after a sequence number, oldest first. */
    List<JsonNode> history(long since) {
        return cluster.history(since).stream()
                .filter(event -> event.path("shard").asText().equals(id))
                .toList();
    }

    List<String> codes(long since) {
        return history(since).stream().map(event -> event.path("code").asText()).toList();
    }

    /** Returns the history events after a sequence number, one on each line. */
    String describeHistory(long since) {
        return history(since).stream()
                .map(event -> "  " + event.path("at").asText() + " "
                        + event.path("code").asText() + ": "
                        + event.path("text").asText())
                .collect(Collectors.joining("\n"));
    }
}
