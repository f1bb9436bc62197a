package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Checks that the nodes themselves see a healthy cluster. All systems under test use the same check, so that none is
 * killed again sooner than another.
 *
 * @param nodes all nodes
 * @param shards the expected number of primaries
 */
record ClusterHealth(List<HostAndPort> nodes, int shards) implements NodeHealth {
    @Override
    public Optional<String> findProblem() {
        return nodes.stream().flatMap(node -> findProblemAt(node).stream()).findFirst();
    }

    private Optional<String> findProblemAt(HostAndPort node) {
        try (RedisProbe probe = new RedisProbe(node)) {
            return describeProblem(probe).map(text -> node + " " + text);
        } catch (JedisException e) {
            // The node is starting, loading or exiting. The caller enforces the deadline.
            return Optional.of(node + " does not answer (" + e.getMessage() + ")");
        }
    }

    private Optional<String> describeProblem(RedisProbe probe) {
        List<ListedNode> view = probe.clusterNodes();
        if (!probe.clusterInfo("cluster_state").equals("ok")) {
            return Optional.of("sees cluster_state fail");
        }
        if (view.size() != nodes.size()) {
            return Optional.of("knows " + view.size() + " of " + nodes.size() + " nodes");
        }
        if (view.stream().anyMatch(ListedNode::failing)) {
            return Optional.of("sees a failing node");
        }
        if (view.stream().filter(ListedNode::primary).count() != shards) {
            return Optional.of("does not see exactly " + shards + " primaries");
        }
        // A node learns a replica's primary not from the handshake but from the next cluster heartbeat, up to a second
        // later.
        if (view.stream().anyMatch(node -> !node.primary() && node.primaryId().isEmpty())) {
            return Optional.of("does not know the primary of every replica");
        }
        return probe.role().linkUp() ? Optional.empty() : Optional.of("is not in sync with its primary");
    }
}
