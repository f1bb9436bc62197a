package io.slotkeeper.client;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One version of a cluster's slot map: which shard owns each hash slot, and which nodes form each shard.
 *
 * <p>Instances are immutable and thread-safe. {@link SlotMapSubscription#map} returns the latest one.
 */
public final class SlotMap {
    private static final SlotMap EMPTY = new SlotMap(0, Map.of(), new String[KeySlot.SLOTS]);

    private final long version;
    private final Map<String, Shard> shards;

    /**
     * The shard IDs, indexed by slot. Maps share this array while no slot moves, because commands are waiting while a
     * failover is applied.
     */
    private final String[] owners;

    private SlotMap(long version, Map<String, Shard> shards, String[] owners) {
        this.version = version;
        this.shards = shards;
        this.owners = owners;
    }

    /** Returns the map with version 0 and no shards. A subscription has this map until a coordinator has answered. */
    public static SlotMap empty() {
        return EMPTY;
    }

    static SlotMap of(long version, Collection<Shard> all) {
        return EMPTY.with(version, all, List.of());
    }

    /** Returns the map after a change. Each changed shard is replaced as a whole. */
    SlotMap with(long next, Collection<Shard> changed, Collection<String> removed) {
        Map<String, Shard> all = new LinkedHashMap<>(shards);
        removed.forEach(all::remove);
        changed.forEach(shard -> all.put(shard.id(), shard));
        boolean moved = !removed.isEmpty() || !changed.stream().allMatch(this::hasSameSlots);
        return new SlotMap(next, all, moved ? ownersAmong(all.values()) : owners);
    }

    private boolean hasSameSlots(Shard changed) {
        Shard before = shards.get(changed.id());
        return before != null && before.slots().equals(changed.slots());
    }

    private static String[] ownersAmong(Collection<Shard> shards) {
        String[] owners = new String[KeySlot.SLOTS];
        for (Shard shard : shards) {
            shard.slots().ranges().forEach(range -> Arrays.fill(owners, range.first(), range.last() + 1, shard.id()));
        }
        return owners;
    }

    /** Returns the version of this map. It increases by one with every change of the slot map. */
    public long version() {
        return version;
    }

    /** Returns all shards, as an unmodifiable list. */
    public List<Shard> shards() {
        return List.copyOf(shards.values());
    }

    /** Returns whether the shards are groups of servers without cluster mode. No slot or key has a shard then. */
    public boolean isStandalone() {
        return !shards.isEmpty() && shards.values().iterator().next().isStandalone();
    }

    /** Returns the shard with an ID such as {@code s1} or the group with that name, or empty if there is none. */
    public Optional<Shard> shard(String id) {
        return Optional.ofNullable(shards.get(id));
    }

    /**
     * Returns the shard that owns a hash slot, or empty if the slot is unassigned.
     *
     * @param slot the slot number, 0 to 16383
     * @throws IllegalArgumentException if the slot number is out of range
     */
    public Optional<Shard> shardOf(int slot) {
        return Optional.ofNullable(owners[SlotRange.checkSlot(slot)]).map(shards::get);
    }

    /**
     * Returns the shard that owns a key, or empty if the key's slot is unassigned. Hash tags are honoured as in Redis
     * Cluster.
     */
    public Optional<Shard> shardOf(String key) {
        return shardOf(KeySlot.of(key));
    }

    /**
     * Returns the shard that owns a binary key, or empty if the key's slot is unassigned. Hash tags are honoured as in
     * Redis Cluster.
     */
    public Optional<Shard> shardOf(byte[] key) {
        return shardOf(KeySlot.of(key));
    }

    /** Returns the primaries and replicas of all shards. */
    public Stream<Node> nodes() {
        return shards.values().stream().flatMap(Shard::nodes);
    }

    /**
     * Returns the primaries of an earlier map that have been replaced and may be dead or hung. Commands that are
     * waiting for these nodes may never get a reply.
     *
     * <p>A primary that was replaced by a switchover is excluded, but only if this map directly follows the earlier
     * one. If versions were skipped, the cause is unknown and every replaced primary is included.
     *
     * @param before an earlier map of the same cluster
     */
    public List<Node> primariesLostSince(SlotMap before) {
        boolean skipped = version != before.version + 1;
        return before.shards.values().stream()
                .filter(shard -> skipped || !shard.switchingOver())
                .flatMap(shard -> shard.primary().filter(former -> hasSuccessor(shard.id(), former)).stream())
                .toList();
    }

    private boolean hasSuccessor(String shard, Node former) {
        return shard(shard)
                .flatMap(Shard::primary)
                .filter(primary -> !primary.id().equals(former.id()))
                .isPresent();
    }

    /**
     * Translates the address in a {@code MOVED} or {@code ASK} redirection to the address that this application must
     * connect to. The two differ only with {@link Coordinators#withOutsideAddresses}.
     *
     * @param redirection the {@code host:port} from the redirection
     * @return the node's address as {@code host:port}, or the argument if no node in this map has that address
     */
    public String targetOf(String redirection) {
        return nodes().filter(node -> node.inside().equals(redirection))
                .map(Node::address)
                .findFirst()
                .orElse(redirection);
    }

    @Override
    public String toString() {
        return "SlotMap[version=" + version + ", shards=" + shards.values() + "]";
    }
}
