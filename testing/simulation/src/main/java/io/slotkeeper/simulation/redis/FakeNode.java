package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Belongings;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Resumed;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** What a Redis server process is, as far as the control plane can tell. Behaviour: {@link FakeRedisCluster}. */
public final class FakeNode {
    private static final long REFUSES_NANOS = 5_000_000_000L;

    public final NodeId id;
    public final int port;
    public final Set<NodeId> known = new HashSet<>();
    /** Nodes that it knows at an address where they are no more. */
    public final Set<NodeId> lost = new HashSet<>();

    /** Whom its process has forgotten, and until when gossip does not bring them back. */
    final Map<NodeId, Long> bannedUntilNanos = new HashMap<>();

    public boolean up = true;
    /** Another server has got its address: those that know it know none of it. */
    public boolean usurped;

    public boolean hung;
    /** It hangs because it was stopped, so that its agent can tell. */
    public boolean stopped;

    public final Starvation starvation = new Starvation();

    public long startedNanos = Long.MIN_VALUE / 2;
    int starts = 1;
    public NodeRole role = NodeRole.PRIMARY;
    public Optional<NodeId> primary = Optional.empty();
    public SlotSet slots = SlotSet.empty();
    private SlotSet presumed = SlotSet.empty();
    private long slotsVersion;
    /** Replica: what it believes its primary to own; null while it was told nothing. */
    public SlotSet primarySlots;

    /** Replica: whom its primary followed when it last heard it. */
    Optional<NodeId> upperPrimary = Optional.empty();

    /** Replica: it calls itself a primary without slots, and goes on replicating. See {@link FakeNodeTables}. */
    boolean passesForPrimary;

    /** Replica: that its primary is demoted it hears from that one, before it hears the successor. */
    public boolean hearsPrimaryFirst;

    /** What it has not heard, on Redis 6.2. */
    public Optional<FormerOwner> formerOwner = Optional.empty();

    public List<OpenSlotGroup> openSlots = List.of();
    /** Keys of slots that it imports. */
    public long strandedKeys;

    /** Slots that it does not take by itself any more, and since when. */
    private SlotSet refused = SlotSet.empty();

    private long refusedNanos;

    public long configEpoch;
    /** What others last said their config epochs are. */
    final Map<NodeId, Long> heardEpochs = new HashMap<>();
    /** Whom it takes for primaries. */
    final Set<NodeId> heardPrimaries = new HashSet<>();
    /** What it takes others for the owners of. */
    final Map<NodeId, SlotSet> heardSlots = new HashMap<>();
    /** The highest config epoch it has heard of. */
    public long currentEpoch;
    /** What others take its epochs for, while it has newer ones. */
    Optional<Untold> untold = Optional.empty();

    record Untold(long configEpoch, long currentEpoch, long untilNanos) {}

    public String replicationId;
    public String formerReplicationId = "";
    private int emptied;
    /** Where the former history ended for it. */
    long formerEnd;
    /** From there on it can send again what it has sent or received. */
    public long backlogFrom = FakeReplication.NO_BACKLOG;

    /** What it has for itself: users and settings. */
    public Belongings belongings = new Belongings(new TreeMap<>());

    /** The figures that its agent discloses with them; none, as from an agent of 0.2, unless a test sets some. */
    public Map<String, Long> disclosedFigures = Map.of();

    public long offset;
    public long keys;
    /** Everything it holds; null when that is nothing. */
    public Write data;
    /** What agents have noted in its data. */
    public Lineage lineage = Lineage.NONE;
    /** What it held when its process ended. */
    public Write held;

    final SocketBuffers unread = new SocketBuffers();

    public final FakeDisk disk = new FakeDisk();

    public final FakeLink link = new FakeLink();

    /** How often it has dropped its replicas, because its history changed. */
    int drops;

    /** Primary: its full copies begin and do not end. */
    boolean copiesStall;
    /** Since when its child process is stuck in a copy. */
    OptionalLong stuckSinceNanos = OptionalLong.empty();
    /** Its process began as a primary and has copied no other data since. */
    boolean holdsWhatItRead = true;

    /** It cannot write its files, and so takes no writes. */
    public boolean diskFull;
    /** It has reached its maxmemory, and evicts keys for those that come. */
    public boolean memoryFull;

    public boolean fenced;
    /** Replicas that every write needs. */
    public int required;

    public long pausedUntilNanos = Long.MIN_VALUE;
    public boolean syncHeld = true;
    /** It was promoted while it held copies back: what it has is what counts. */
    public boolean elected;

    public boolean configured;
    public String runId;
    public NodeConfig config = NodeConfig.DEFAULTS;

    /** It takes somebody for the owner of slots that another one owns by now, as long as that one has the lower config epoch. */
    public record FormerOwner(SlotSet slots, FakeNode former, FakeNode present) {
        boolean isBelieved() {
            return former.configEpoch > present.configEpoch;
        }
    }

    /** That of whose slots another node owns by its claim; the views of both are as they are. */
    public Optional<FormerOwner> believedOwner() {
        return formerOwner.filter(FormerOwner::isBelieved);
    }

    public FakeNode(NodeId id, int port) {
        this.id = id;
        this.port = port;
        this.replicationId = FakeReplication.history(port, "1");
        this.runId = "run-" + port + "-1";
        known.add(id);
    }

    /** Ids are in the order of their numbers. */
    public static NodeId id(int number) {
        return new NodeId(String.format(Locale.ROOT, "%040x", number));
    }

    void refuse(SlotSet settled, long nanos) {
        refused = settled;
        refusedNanos = nanos;
    }

    /** For as long as an order may be late; the leader begins no other such move before. */
    boolean refuses(SlotSet offered, long nanos) {
        return refused.intersects(offered) && nanos - refusedNanos < REFUSES_NANOS;
    }

    /** {@code CLUSTER RESET SOFT}. */
    void leave() {
        role = NodeRole.PRIMARY;
        primary = Optional.empty();
        primarySlots = null;
        passesForPrimary = false;
        link.lose();
        keys = 0;
        data = null;
        lineage = Lineage.NONE;
        lost.clear();
        known.retainAll(Set.of(id));
        heardSlots.clear();
    }

    long heardEpoch(NodeId other) {
        return heardEpochs.getOrDefault(other, 0L);
    }

    /** It gets no processor from now on, until then. */
    public void starve(long nanos, long untilNanos) {
        hung = true;
        starvation.begin(nanos, untilNanos);
    }

    /** Whether it answers a question within a time. */
    public boolean answersWithin(long nanos, long patienceNanos) {
        return up && (!hung || starvation.endsWithin(nanos, patienceNanos));
    }

    public NodeId id() {
        return id;
    }

    public SlotSet slots() {
        return slots;
    }

    public NodeRole role() {
        return role;
    }

    /** Its role as {@code CLUSTER NODES} and gossip have it. */
    public NodeRole listedRole() {
        return passesForPrimary ? NodeRole.PRIMARY : role;
    }

    /** Its primary as they have it. */
    public Optional<NodeId> listedPrimary() {
        return passesForPrimary ? Optional.empty() : primary;
    }

    public boolean isPrimary() {
        return role == NodeRole.PRIMARY;
    }

    public boolean isUp() {
        return up;
    }

    public List<OpenSlotGroup> openSlots() {
        return openSlots;
    }

    public boolean isFenced() {
        return fenced;
    }

    /** Replicas in time that every write needs. */
    public int requiredReplicas() {
        return required;
    }

    /** Somebody sets how many replicas in time every write needs. */
    public void requireReplicas(int replicas) {
        required = replicas;
    }

    public boolean isPaused(long nanos) {
        return pausedUntilNanos > nanos;
    }

    public String runId() {
        return runId;
    }

    public String replicationId() {
        return replicationId;
    }

    /** Empty for none. */
    public String formerReplicationId() {
        return formerReplicationId;
    }

    /** Replica: it has finished its first sync, and none is running. */
    public boolean isSynced() {
        return role == NodeRole.REPLICA && link.synced && !link.copying;
    }

    /** From now on its full copies do not end, or do again. */
    public void stallCopies(boolean stall) {
        copiesStall = stall;
        if (!stall) {
            stuckSinceNanos = OptionalLong.empty();
        }
    }

    /** It does not answer. */
    public boolean isHung() {
        return hung;
    }

    /** The nodes that it knows, itself included. */
    public Set<NodeId> known() {
        return Collections.unmodifiableSet(known);
    }

    public long keys() {
        return keys;
    }

    public long offset() {
        return offset;
    }

    public Optional<NodeId> primary() {
        return primary;
    }

    /** From now on it takes itself for the owner of these slots. */
    public void own(SlotSet owned) {
        slots = owned;
        presumed = presumed.isEmpty() ? presumed : presumed.intersect(owned);
        slotsVersion++;
    }

    /** It takes slots by itself, because it knows no other owner. */
    void presume(SlotSet nobodys) {
        if (role == NodeRole.PRIMARY && !slots.containsAll(nobodys)) {
            presumed = presumed.union(nobodys.minus(slots));
            own(slots.union(nobodys));
        }
    }

    /** Its slots without those that it has taken so. */
    public SlotSet givenSlots() {
        return presumed.isEmpty() ? slots : slots.minus(presumed);
    }

    /** Another number after every change of {@link #slots}. */
    long slotsVersion() {
        return slotsVersion;
    }

    /** It holds nothing any more, and nobody can go on with what it had. */
    public void empty() {
        keys = 0;
        data = null;
        lineage = Lineage.NONE;
        emptied++;
        replicationId = FakeReplication.history(port, "emptied-" + emptied);
        formerReplicationId = "";
        backlogFrom = FakeReplication.NO_BACKLOG;
        link.lose();
    }

    /** Its process has read a file. */
    void load(DataFile file) {
        data = file.data();
        keys = file.keys();
        lineage = file.lineage();
    }

    /** Its agent sees to it that a fenced one does. */
    boolean holdsCopiesBack() {
        return syncHeld || fenced;
    }

    /** As an agent leaves it that has started beside a young primary, and cannot tell whether that was promoted. */
    public void seemJustStarted() {
        syncHeld = true;
        elected = false;
        holdsWhatItRead = true;
    }

    boolean hasBacklog() {
        return backlogFrom != FakeReplication.NO_BACKLOG;
    }

    /** Where its former history ended; 0 without one. */
    public long forkOffset() {
        return formerReplicationId.isEmpty() ? 0 : formerEnd;
    }

    /** Where the data ended that its process read, if the file said so. */
    Resumed resumed() {
        return holdsWhatItRead && !formerReplicationId.isEmpty()
                ? new Resumed(formerReplicationId, formerEnd + 1)
                : Resumed.UNKNOWN;
    }

    /** For how long the link to its primary has been down; -1 while it is up. */
    public long linkDownNanos(long nanos) {
        return link.downNanos(role == NodeRole.REPLICA, nanos);
    }

    /** It has what its primary had when they connected, and receives what follows. */
    void linked() {
        link.established();
        holdsWhatItRead = false;
    }

    public boolean follows(FakeNode other) {
        return primary.isPresent() && primary.get().equals(other.id);
    }

    public void follow(NodeId other) {
        link.disconnect();
        if (!primary.equals(Optional.of(other))) {
            primarySlots = null;
            upperPrimary = Optional.empty();
        }
        if (role == NodeRole.PRIMARY) {
            // It asks for what comes after its own history.
            link.mayGoOn = true;
            link.synced = false;
        }
        role = NodeRole.REPLICA;
        passesForPrimary = false;
        primary = Optional.of(other);
        own(SlotSet.empty());
    }

    /** Its settings as it tells them. */
    NodeConfig toldConfig() {
        return syncHeld && elected ? config.withSyncGuard(SyncGuard.ELECTED) : config;
    }
}
