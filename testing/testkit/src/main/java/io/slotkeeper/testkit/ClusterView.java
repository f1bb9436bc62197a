package io.slotkeeper.testkit;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The nodes that consider themselves primaries. A node's own view decides whether it accepts a write.
 *
 * @param primaries the nodes that list themselves as primaries with slots
 */
public record ClusterView(List<Primary> primaries) {
    /** A node's address and its own line in {@code CLUSTER NODES}. */
    public record Primary(HostAndPort address, ListedNode node) {}

    /** Queries all addresses without a password, and skips nodes that are down. */
    public static ClusterView read(List<HostAndPort> addresses) {
        return read(addresses, Login.NONE);
    }

    /** Queries all addresses with this login, and skips nodes that are down. */
    public static ClusterView read(List<HostAndPort> addresses, Login login) {
        return new ClusterView(addresses.stream()
                .flatMap(address -> query(address, login).stream())
                .toList());
    }

    private static Optional<Primary> query(HostAndPort address, Login login) {
        try (RedisProbe probe = new RedisProbe(address, login)) {
            return Optional.of(probe.myself())
                    .filter(self -> self.primary() && self.slots().count() > 0)
                    .map(self -> new Primary(address, self));
        } catch (JedisException e) {
            // The node is down or loading. It serves nothing now, so its keys show up as missing.
            return Optional.empty();
        }
    }

    /** Returns the primary of a slot. If several nodes claim the slot, the highest config epoch wins. */
    public Optional<HostAndPort> primaryOf(int slot) {
        return primaries.stream()
                .filter(primary -> primary.node().slots().contains(slot))
                .max(Comparator.comparingLong(primary -> primary.node().configEpoch()))
                .map(Primary::address);
    }

    /** Returns the slots that more than one node claims. Such a split-brain should never last. */
    public List<Integer> disputedSlots() {
        return IntStream.range(0, NativeCluster.SLOTS)
                .filter(slot -> primaries.stream()
                                .filter(primary -> primary.node().slots().contains(slot))
                                .count()
                        > 1)
                .boxed()
                .toList();
    }
}
