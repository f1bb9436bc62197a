package io.slotkeeper.core.map;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One version of the assignment of slots to shards. Immutable and thread-safe. A new version shares the slot table of
 * the previous one unless a slot changes its owner.
 */
public final class SlotMap {
    private static final SlotMap EMPTY = new SlotMap(
            0, new TreeMap<>(), List.of(), new String[KeySlot.SLOTS], new TreeMap<>(), new TreeSet<>(), Map.of());

    private final long version;
    private final NavigableMap<String, Shard> shards;
    private final List<SlotMove> migrations;
    private final String[] owners;
    private final SortedMap<String, Address> externalAddresses;
    private final SortedSet<NodeId> downNodes;
    private final SortedMap<String, InSyncSet> inSyncSets;
    private final List<Shard> sortedShards;
    private final Map<NodeId, Shard> shardsOfNodes = new HashMap<>();
    private final int lostNodes;

    private SlotMap(
            long version,
            NavigableMap<String, Shard> shards,
            List<SlotMove> migrations,
            String[] owners,
            SortedMap<String, Address> externalAddresses,
            SortedSet<NodeId> downNodes,
            Map<String, InSyncSet> inSyncSets) {
        this.version = version;
        this.shards = shards;
        this.migrations = migrations;
        this.owners = owners;
        this.externalAddresses = externalAddresses;
        this.sortedShards = List.copyOf(shards.values());
        int lost = 0;
        for (Shard shard : sortedShards) {
            shardsOfNodes.put(shard.primary().id(), shard);
            shard.replicas().forEach(replica -> shardsOfNodes.put(replica.id(), shard));
            lost += shard.state() == ShardState.LOST ? 1 + shard.replicas().size() : 0;
        }
        this.lostNodes = lost;
        this.downNodes = new TreeSet<>(downNodes);
        this.downNodes.retainAll(shardsOfNodes.keySet());
        this.inSyncSets = new TreeMap<>(inSyncSets);
        this.inSyncSets.keySet().retainAll(shards.keySet());
    }

    /** Returns the initial map: version 0, without shards. */
    public static SlotMap empty() {
        return EMPTY;
    }

    /**
     * Creates a map from the contents of a snapshot.
     *
     * @throws IllegalArgumentException if two shards own the same slot or have the same id
     */
    public static SlotMap of(long version, Collection<Shard> shards, List<SlotMove> migrations) {
        NavigableMap<String, Shard> byId = new TreeMap<>(ShardIdOrder.INSTANCE);
        for (Shard shard : shards) {
            if (byId.put(shard.id(), shard) != null) {
                throw new IllegalArgumentException("shard " + shard.id() + " appears twice in the slot map");
            }
        }
        return new SlotMap(
                version, byId, List.copyOf(migrations), ownersOf(byId), new TreeMap<>(), new TreeSet<>(), Map.of());
    }

    /**
     * Returns the map that results from applying a change.
     *
     * @throws IllegalArgumentException if the change is not for the next version, or gives a slot two owners
     */
    public SlotMap apply(SlotMapDelta delta) {
        if (delta.version() != version + 1) {
            throw new IllegalArgumentException(
                    "change " + delta.version() + " does not follow version " + version + "; ask for a snapshot");
        }
        NavigableMap<String, Shard> next = new TreeMap<>(shards);
        delta.removedShards().forEach(next::remove);
        boolean sameSlots = delta.removedShards().isEmpty();
        for (Shard shard : delta.shards()) {
            Shard before = next.put(shard.id(), shard);
            sameSlots &= before != null && before.slots().equals(shard.slots());
        }
        return new SlotMap(
                delta.version(),
                next,
                delta.migrations().orElse(migrations),
                sameSlots ? owners : ownersOf(next),
                externalAddresses,
                downNodes,
                inSyncSets);
    }

    /**
     * Returns a copy with other external addresses, which clients outside the cluster's network use.
     *
     * @param addresses the addresses by agent name. A node that is not listed has only its own address
     */
    public SlotMap withExternalAddresses(SortedMap<String, Address> addresses) {
        return new SlotMap(version, shards, migrations, owners, new TreeMap<>(addresses), downNodes, inSyncSets);
    }

    /** Returns a copy in which exactly these nodes are down. Nodes that are in no shard are ignored. */
    public SlotMap withDownNodes(Collection<NodeId> nodes) {
        return new SlotMap(version, shards, migrations, owners, externalAddresses, new TreeSet<>(nodes), inSyncSets);
    }

    /** Returns a copy with exactly these in-sync sets, by shard ID. Those of unknown shards are ignored. */
    public SlotMap withInSyncSets(Map<String, InSyncSet> sets) {
        return new SlotMap(version, shards, migrations, owners, externalAddresses, downNodes, sets);
    }

    /** Returns the in-sync sets by shard ID. Only shards that protect confirmed writes have one. */
    public SortedMap<String, InSyncSet> inSyncSets() {
        return Collections.unmodifiableSortedMap(inSyncSets);
    }

    /**
     * Returns how many replicas must acknowledge a write to the shard's primary for it to be confirmed; empty if the shard
     * does not protect confirmed writes. During a failover that is every replica, and therefore also the candidate.
     */
    public OptionalInt acksOf(Shard shard) {
        InSyncSet set = inSyncSets.get(shard.id());
        if (set == null) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(
                shard.state() == ShardState.FAILING_OVER
                        ? Math.max(set.acks(), shard.replicas().size())
                        : set.acks());
    }

    /** Returns the nodes that clients should not connect to. */
    public SortedSet<NodeId> downNodes() {
        return Collections.unmodifiableSortedSet(downNodes);
    }

    /** Returns whether the leader has found a node to be down, hung or unreachable. */
    public boolean isDown(Node node) {
        return downNodes.contains(node.id());
    }

    /** Returns the external addresses by agent name. Nodes without an external address are not listed. */
    public SortedMap<String, Address> externalAddresses() {
        return Collections.unmodifiableSortedMap(externalAddresses);
    }

    /** Returns the external address of a node, or empty if the node has only its own address. */
    public Optional<Address> externalAddressOf(Node node) {
        return Optional.ofNullable(externalAddresses.get(node.agent()));
    }

    private static String[] ownersOf(Map<String, Shard> shards) {
        String[] owners = new String[KeySlot.SLOTS];
        for (Shard shard : shards.values()) {
            if (shard.isStandalone()) {
                continue;
            }
            for (SlotRange range : shard.slots().ranges()) {
                for (int slot = range.first(); slot <= range.last(); slot++) {
                    if (owners[slot] != null) {
                        throw new IllegalArgumentException(
                                "slot " + slot + " has two owners: " + owners[slot] + " and " + shard.id());
                    }
                    owners[slot] = shard.id();
                }
            }
        }
        return owners;
    }

    /** Returns the version, which starts at 0 and increases by one with every change. */
    public long version() {
        return version;
    }

    /** Returns all shards, sorted by id (s2 before s10). */
    public Collection<Shard> shards() {
        return sortedShards;
    }

    public Optional<Shard> shard(String id) {
        return Optional.ofNullable(shards.get(id));
    }

    /** Returns the error text for an unknown shard id. The text lists the shards that exist. */
    public String unknownShardMessage(String id) {
        if (isStandalone()) {
            return "there is no group '" + id + "'; groups are " + String.join(", ", shards.keySet());
        }
        String others =
                shards.isEmpty() ? "the cluster is not formed yet" : "shards are " + String.join(", ", shards.keySet());
        return "there is no shard '" + id + "'; " + others;
    }

    /** Returns the slot migrations in progress. The source shard still owns these slots. */
    public List<SlotMove> migrations() {
        return migrations;
    }

    /**
     * Returns the shard that owns a slot, if any.
     *
     * @throws IllegalArgumentException if the number is not a valid slot
     */
    public Optional<Shard> ownerOf(int slot) {
        String owner = owners[SlotRange.checkSlot(slot)];
        return owner == null ? Optional.empty() : shard(owner);
    }

    /** Returns the shard in which a node is the primary or a replica. */
    public Optional<Shard> shardOf(NodeId node) {
        return Optional.ofNullable(shardsOfNodes.get(node));
    }

    /** Returns the number of nodes in all shards. */
    public int nodeCount() {
        return shardsOfNodes.size();
    }

    /** Returns the number of nodes in lost shards. */
    public int lostNodeCount() {
        return lostNodes;
    }

    /** Returns whether the shards are groups of servers without cluster mode. No slot has an owner then. */
    public boolean isStandalone() {
        return !sortedShards.isEmpty() && sortedShards.get(0).isStandalone();
    }

    /** Returns whether every key has a shard: each of the 16384 slots has an owner, or the shards are groups. */
    public boolean coversAllSlots() {
        return isStandalone()
                || sortedShards.stream().mapToInt(shard -> shard.slots().size()).sum() == KeySlot.SLOTS;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlotMap that
                && version == that.version
                && shards.equals(that.shards)
                && migrations.equals(that.migrations)
                && externalAddresses.equals(that.externalAddresses)
                && downNodes.equals(that.downNodes)
                && inSyncSets.equals(that.inSyncSets);
    }

    @Override
    public int hashCode() {
        return Objects.hash(version, shards, migrations, externalAddresses, downNodes, inSyncSets);
    }

    @Override
    public String toString() {
        return "SlotMap[version=" + version + ", shards=" + shards.values() + "]";
    }
}
