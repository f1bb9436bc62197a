package io.slotkeeper.core.map;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One version of the assignment of slots to shards. Immutable and thread-safe. A new version shares the indexes of
 * the previous one where it can; see {@link ShardTable}.
 */
public final class SlotMap {
    private static final SlotMap EMPTY =
            new SlotMap(0, ShardTable.EMPTY, List.of(), new TreeMap<>(), new TreeSet<>(), Map.of());

    private final long version;
    private final ShardTable shards;
    private final List<SlotMove> migrations;
    private final SortedMap<String, Address> externalAddresses;
    private final SortedSet<NodeId> downNodes;
    private final SortedMap<String, InSyncSet> inSyncSets;

    private SlotMap(
            long version,
            ShardTable shards,
            List<SlotMove> migrations,
            SortedMap<String, Address> externalAddresses,
            SortedSet<NodeId> downNodes,
            Map<String, InSyncSet> inSyncSets) {
        this.version = version;
        this.shards = shards;
        this.migrations = migrations;
        this.externalAddresses = externalAddresses;
        this.downNodes = new TreeSet<>(downNodes);
        this.downNodes.retainAll(shards.nodePositions().keySet());
        this.inSyncSets = new TreeMap<>(inSyncSets);
        this.inSyncSets.keySet().retainAll(shards.positions().keySet());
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
        Set<String> ids = new HashSet<>();
        for (Shard shard : shards) {
            if (!ids.add(shard.id())) {
                throw new IllegalArgumentException("shard " + shard.id() + " appears twice in the slot map");
            }
        }
        ShardTable table = ShardTable.EMPTY.with(shards, List.of());
        return new SlotMap(version, table, List.copyOf(migrations), new TreeMap<>(), new TreeSet<>(), Map.of());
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
        return new SlotMap(
                delta.version(),
                shards.with(delta.shards(), delta.removedShards()),
                delta.migrations().orElse(migrations),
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
        return new SlotMap(version, shards, migrations, new TreeMap<>(addresses), downNodes, inSyncSets);
    }

    /** Returns a copy in which exactly these nodes are down. Nodes that are in no shard are ignored. */
    public SlotMap withDownNodes(Collection<NodeId> nodes) {
        return new SlotMap(version, shards, migrations, externalAddresses, new TreeSet<>(nodes), inSyncSets);
    }

    /** Returns a copy with exactly these in-sync sets, by shard ID. Those of unknown shards are ignored. */
    public SlotMap withInSyncSets(Map<String, InSyncSet> sets) {
        return new SlotMap(version, shards, migrations, externalAddresses, downNodes, sets);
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

    /** Returns the version, which starts at 0 and increases by one with every change. */
    public long version() {
        return version;
    }

    /** Returns all shards, sorted by id (s2 before s10). */
    public Collection<Shard> shards() {
        return shards.sorted();
    }

    /** Returns the position of a shard in {@link #shards()}, from 0; -1 if there is no such shard. */
    public int positionOf(String id) {
        return shards.positions().getOrDefault(id, -1);
    }

    public Optional<Shard> shard(String id) {
        return shardAt(shards.positions().get(id));
    }

    private Optional<Shard> shardAt(Integer position) {
        return position == null ? Optional.empty() : Optional.of(shards.sorted().get(position));
    }

    /** Returns the error text for an unknown shard id. The text lists the shards that exist. */
    public String unknownShardMessage(String id) {
        String ids = shards().stream().map(Shard::id).collect(Collectors.joining(", "));
        if (isStandalone()) {
            return "there is no group '" + id + "'; groups are " + ids;
        }
        String others = shards().isEmpty() ? "the cluster is not formed yet" : "shards are " + ids;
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
        String owner = shards.owners().of(SlotRange.checkSlot(slot));
        return owner == null ? Optional.empty() : shard(owner);
    }

    /** Returns the slots that have an owner. */
    public SlotSet ownedSlots() {
        return shards.owners().owned();
    }

    /** Returns the shard in which a node is the primary or a replica. */
    public Optional<Shard> shardOf(NodeId node) {
        return shardAt(shards.nodePositions().get(node));
    }

    /** Returns the number of nodes in all shards. */
    public int nodeCount() {
        return shards.nodePositions().size();
    }

    /** Returns the number of nodes in lost shards. */
    public int lostNodeCount() {
        return shards.lostNodes();
    }

    /** Returns whether the shards are groups of servers without cluster mode. No slot has an owner then. */
    public boolean isStandalone() {
        return !shards().isEmpty() && shards.sorted().get(0).isStandalone();
    }

    /** Returns whether every key has a shard: each of the 16384 slots has an owner, or the shards are groups. */
    public boolean coversAllSlots() {
        return isStandalone() || ownedSlots().size() == KeySlot.SLOTS;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SlotMap that
                && version == that.version
                && shards.sorted().equals(that.shards.sorted())
                && migrations.equals(that.migrations)
                && externalAddresses.equals(that.externalAddresses)
                && downNodes.equals(that.downNodes)
                && inSyncSets.equals(that.inSyncSets);
    }

    @Override
    public int hashCode() {
        return Objects.hash(version, shards(), migrations, externalAddresses, downNodes, inSyncSets);
    }

    @Override
    public String toString() {
        return "SlotMap[version=" + version + ", shards=" + shards() + "]";
    }

    /** Returns whether the shard is an observed group whose primary is listed as down, so that Sentinel may have replaced it. */
    public boolean isPrimaryUnknown(Shard shard) {
        return shard.state() == ShardState.OBSERVED && isDown(shard.primary());
    }
}
