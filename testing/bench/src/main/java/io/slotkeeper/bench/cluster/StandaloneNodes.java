package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Servers without cluster mode, under Slotkeeper or Sentinel. Node i belongs to shard i modulo the number of shards.
 *
 * @param nodes all nodes, in the order of the hosts
 * @param shards the number of primaries
 */
public record StandaloneNodes(List<HostAndPort> nodes, int shards) implements NodeHealth {
    /** Copies the list. */
    public StandaloneNodes {
        nodes = List.copyOf(nodes);
    }

    /** Returns the nodes of a shard. */
    public List<HostAndPort> of(int shard) {
        return IntStream.iterate(shard, i -> i < nodes.size(), i -> i + shards)
                .mapToObj(nodes::get)
                .toList();
    }

    /** Returns the node that reports itself as the primary with all the shard's replicas; empty if there is none. */
    public Optional<HostAndPort> primaryOf(int shard) {
        return of(shard).stream().filter(this::leadsAllReplicas).findFirst();
    }

    private boolean leadsAllReplicas(HostAndPort node) {
        try (RedisProbe probe = new RedisProbe(node)) {
            RedisProbe.Role role = probe.role();
            return role.primary() && role.replicas() == nodes.size() / shards - 1;
        } catch (JedisException e) {
            // A node that is down is not the primary.
            return false;
        }
    }

    @Override
    public Optional<String> findProblem() {
        return IntStream.range(0, shards)
                .filter(shard -> primaryOf(shard).isEmpty())
                .mapToObj(shard -> "shard " + shard + " has no primary with all its replicas")
                .findFirst()
                .or(() ->
                        nodes.stream().flatMap(node -> unlinked(node).stream()).findFirst());
    }

    private static Optional<String> unlinked(HostAndPort node) {
        try (RedisProbe probe = new RedisProbe(node)) {
            return probe.role().linkUp() ? Optional.empty() : Optional.of(node + " is not in sync with its primary");
        } catch (JedisException e) {
            return Optional.of(node + " does not answer (" + e.getMessage() + ")");
        }
    }
}
