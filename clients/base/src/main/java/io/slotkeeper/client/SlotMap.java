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

/** Who serves which slot, at one version. Immutable and safe for any thread. */
public final class SlotMap {
    private static final SlotMap EMPTY = new SlotMap(0, Map.of(), new String[KeySlot.SLOTS]);

    private final long version;
    private final Map<String, Shard> shards;

    /** Ids of shards, by slot. Shared between maps as long as no slot moves: commands wait while a failover is taken in. */
    private final String[] owners;

    private SlotMap(long version, Map<String, Shard> shards, String[] owners) {
        this.version = version;
        this.shards = shards;
        this.owners = owners;
    }

    /** Version 0, no shards: what there is before a coordinator has answered. */
    public static SlotMap empty() {
        return EMPTY;
    }

    static SlotMap of(long version, Collection<Shard> all) {
        return EMPTY.with(version, all, List.of());
    }

    /** The map after a change: named shards are replaced whole. */
    SlotMap with(long next, Collection<Shard> changed, Collection<String> removed) {
        Map<String, Shard> all = new LinkedHashMap<>(shards);
        removed.forEach(all::remove);
        changed.forEach(shard -> all.put(shard.id(), shard));
        boolean moved = !removed.isEmpty() || !changed.stream().allMatch(this::keepsItsSlots);
        return new SlotMap(next, all, moved ? ownersAmong(all.values()) : owners);
    }

    private boolean keepsItsSlots(Shard changed) {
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

    /** Grows by one with every change of the cluster. */
    public long version() {
        return version;
    }

    public List<Shard> shards() {
        return List.copyOf(shards.values());
    }

    public Optional<Shard> shard(String id) {
        return Optional.ofNullable(shards.get(id));
    }

    /**
     * The shard that owns a slot.
     *
     * @throws IllegalArgumentException if the number is not a slot, 0 to 16383
     */
    public Optional<Shard> shardOf(int slot) {
        return Optional.ofNullable(owners[SlotRange.checkSlot(slot)]).map(shards::get);
    }

    /** The shard that owns the slot of a key, hash tags considered. */
    public Optional<Shard> shardOf(String key) {
        return shardOf(KeySlot.of(key));
    }

    /** The same for a key that is not text. */
    public Optional<Shard> shardOf(byte[] key) {
        return shardOf(KeySlot.of(key));
    }

    /** All nodes of all shards. */
    public Stream<Node> nodes() {
        return shards.values().stream().flatMap(Shard::nodes);
    }

    /**
     * Primaries of an earlier map that have a successor now. They may be dead or hang: what waits for their answers may wait in vain. One
     * that was seen to hand over in a switchover is not among them; where versions were skipped, nobody knows what happened.
     */
    public List<Node> primariesLostSince(SlotMap before) {
        boolean skipped = version != before.version + 1;
        return before.shards.values().stream()
                .filter(shard -> skipped || !shard.switchingOver())
                .flatMap(shard -> shard.primary().filter(former -> isSucceeded(shard.id(), former)).stream())
                .toList();
    }

    private boolean isSucceeded(String shard, Node former) {
        return shard(shard)
                .flatMap(Shard::primary)
                .filter(primary -> !primary.id().equals(former.id()))
                .isPresent();
    }

    /** Where clients reach the node to which another one redirects; {@code host:port}, as the redirection has it. */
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
