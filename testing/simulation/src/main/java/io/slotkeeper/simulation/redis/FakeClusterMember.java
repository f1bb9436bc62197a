package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster state of a {@link FakeNode}: its role, slots and epochs, and what gossip has told it about other nodes.
 */
public abstract class FakeClusterMember {

    public final Set<NodeId> known = new HashSet<>();
    /** The nodes that this node knows only at an outdated address. */
    public final Set<NodeId> lost = new HashSet<>();

    /** The nodes that this process has forgotten, and until when gossip cannot add them again. */
    final Map<NodeId, Long> bannedUntilNanos = new HashMap<>();

    public NodeRole role = NodeRole.PRIMARY;
    public Optional<NodeId> primary = Optional.empty();
    public SlotSet slots = SlotSet.empty();
    private SlotSet selfClaimed = SlotSet.empty();
    private long slotsVersion;
    /** On a replica: the slots that it believes its primary owns; null until it has learned them. */
    public SlotSet primarySlots;

    /** On a replica: the node that its primary replicated, according to the primary's last gossip. */
    Optional<NodeId> primaryOfPrimary = Optional.empty();

    /**
     * On a replica: whether it lists itself as a primary without slots, although it keeps replicating. See
     * {@link FakeNodeTables}.
     */
    boolean listedAsPrimary;

    /**
     * On a replica: whether it learns of a demotion from the demoted primary before it receives gossip from the
     * successor.
     */
    public boolean receivesPrimaryFirst;

    public List<OpenSlotGroup> openSlots = List.of();
    /** The number of keys in slots that are in IMPORTING state. */
    public long strandedKeys;

    public long configEpoch;
    /** The config epoch that each other node last announced. */
    final Map<NodeId, Long> seenEpochs = new HashMap<>();
    /** The nodes that this node lists as primaries. */
    final Set<NodeId> seenPrimaries = new HashSet<>();
    /** The slots that this node believes each other node owns. */
    final Map<NodeId, SlotSet> seenSlots = new HashMap<>();
    /** The highest config epoch that this node has seen. */
    public long currentEpoch;

    FakeClusterMember() {}

    long seenEpoch(NodeId other) {
        return seenEpochs.getOrDefault(other, 0L);
    }

    public SlotSet slots() {
        return slots;
    }

    public NodeRole role() {
        return role;
    }

    /** Returns the role that {@code CLUSTER NODES} and gossip show. */
    public NodeRole listedRole() {
        return listedAsPrimary ? NodeRole.PRIMARY : role;
    }

    /** Returns the primary that {@code CLUSTER NODES} and gossip show. */
    public Optional<NodeId> listedPrimary() {
        return listedAsPrimary ? Optional.empty() : primary;
    }

    public boolean isPrimary() {
        return role == NodeRole.PRIMARY;
    }

    public List<OpenSlotGroup> openSlots() {
        return openSlots;
    }

    /** Returns the nodes that this node knows, itself included. */
    public Set<NodeId> known() {
        return Collections.unmodifiableSet(known);
    }

    public Optional<NodeId> primary() {
        return primary;
    }

    /** Sets the slots that this node believes it owns. */
    public void own(SlotSet owned) {
        slots = owned;
        selfClaimed = selfClaimed.isEmpty() ? selfClaimed : selfClaimed.intersect(owned);
        slotsVersion++;
    }

    /** Claims slots on the node's own initiative, because it knows no other owner. */
    void selfClaim(SlotSet unowned) {
        if (role == NodeRole.PRIMARY && !slots.containsAll(unowned)) {
            selfClaimed = selfClaimed.union(unowned.minus(slots));
            own(slots.union(unowned));
        }
    }

    /** Returns the node's slots, except those that it claimed on its own initiative. */
    public SlotSet assignedSlots() {
        return selfClaimed.isEmpty() ? slots : slots.minus(selfClaimed);
    }

    /** Returns a number that changes whenever {@link #slots} changes. */
    long slotsVersion() {
        return slotsVersion;
    }
}
