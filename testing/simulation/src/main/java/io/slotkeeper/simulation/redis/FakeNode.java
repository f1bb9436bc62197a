package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of a simulated Redis server, as far as the control plane can observe it. {@link FakeRedisCluster}
 * implements the behaviour.
 */
public final class FakeNode extends FakeClusterMember {

    public final NodeId id;
    public final int port;
    /** Null for a node in cluster mode. */
    private final FakeStandalone standalone;

    public boolean up = true;
    /** Whether an unrelated server has taken this node's address. Other nodes then have no address for this node. */
    public boolean addressTaken;

    /** A firewall refuses new connections from other hosts, and keeps the open ones. */
    public boolean refusesConnections;

    public boolean hung;
    /** Whether the node hangs because its process was stopped, which its agent can see. */
    public boolean stopped;

    /** How often the node has resumed after hanging. */
    public int resumes;

    public final CpuWait cpuWait = new CpuWait();

    public long startedNanos = Long.MIN_VALUE / 2;
    int starts = 1;

    /** A change of slot ownership that this node has missed, on Redis 6.2. */
    public Optional<FormerOwner> formerOwner = Optional.empty();

    /** The epochs that other nodes still see, while this node has newer ones that it has not announced. */
    Optional<Unannounced> unannounced = Optional.empty();

    record Unannounced(long configEpoch, long currentEpoch, long untilNanos) {}

    public String replicationId;
    public String formerReplicationId = "";
    private int emptied;
    /** The offset at which the previous replication ID ended. */
    public long formerEnd;
    /** The first offset in the replication backlog. */
    public long backlogFrom = FakeReplication.NO_BACKLOG;

    /** The node's local users and settings. */
    public NodeLocalConfig localConfig = new NodeLocalConfig(new TreeMap<>());

    /**
     * The stats that the agent reports with the local config. Empty unless a test sets them.
     */
    public Map<String, Long> localConfigStats = Map.of();

    public long offset;
    public long keys;
    /** The data set; null if the node is empty. */
    public Write data;
    /** The replication history that agents have stored in the data. */
    public ReplicationHistory history = ReplicationHistory.NONE;
    /** The data set at the time when the last process exited. */
    public Write dataAtExit;

    final SocketBuffers unread = new SocketBuffers();

    public final FakeDisk disk = new FakeDisk();

    public final FakeLink link = new FakeLink();

    /** How often the node has disconnected its replicas because its replication ID changed. */
    int drops;

    /** On a primary: whether its full syncs start but never complete. */
    boolean fullSyncsStall;
    /** Since when the node's child process has been stuck in a full sync. */
    OptionalLong stuckSinceNanos = OptionalLong.empty();
    /** Whether the process started as a primary and has not synced from another node since. */
    boolean holdsLoadedData = true;

    /** Whether the node cannot write its files, and therefore rejects writes. */
    public boolean diskFull;
    /** Whether the node has reached {@code maxmemory}, and evicts keys to store new ones. */
    public boolean memoryFull;
    /** The server's {@code evicted_keys}. */
    public long evictedKeys;

    public boolean fenced;
    /** The number of replicas that every write needs ({@code min-replicas-to-write}). */
    public int required;

    public long pausedUntilNanos = Long.MIN_VALUE;

    /** The number of lease timers that have expired since writes last resumed. */
    public long expiredTimers;

    /** Whether the agent has seen an expired timer, and blocks full syncs as for a fence. */
    public boolean timerNoticed;

    /** Whether the server denies the commands of lease timers. */
    public boolean refusesTimers;

    public boolean syncHeld = true;
    /** Whether the node was promoted while it blocked full syncs, which makes its data authoritative. */
    public boolean elected;

    /** Whether the sync guard is {@link SyncGuard#BARRED}. */
    public boolean barred;

    public boolean configured;
    public String runId;
    public NodeConfig config = NodeConfig.DEFAULTS;

    /**
     * An outdated belief that {@code former} still owns slots that belong to {@code present}. It lasts while
     * {@code present} has the lower config epoch.
     */
    public record FormerOwner(SlotSet slots, FakeNode former, FakeNode present) {
        boolean isBelieved() {
            return former.configEpoch > present.configEpoch;
        }
    }

    /**
     * Returns the outdated belief about a slot owner, if this node still holds it. The views of the two owners are not
     * affected.
     */
    public Optional<FormerOwner> believedOwner() {
        return formerOwner.filter(FormerOwner::isBelieved);
    }

    /** Creates an empty node in cluster mode. */
    public FakeNode(NodeId id, int port) {
        this(id, port, null);
    }

    /** Creates an empty primary without cluster mode. */
    public static FakeNode withoutClusterMode(NodeId id, int port, FakeStandalone standalone) {
        FakeNode node = new FakeNode(id, port, standalone);
        node.own(SlotSet.all());
        return node;
    }

    private FakeNode(NodeId id, int port, FakeStandalone standalone) {
        this.id = id;
        this.port = port;
        this.standalone = standalone;
        this.replicationId = FakeReplication.history(port, "1");
        this.runId = "run-" + port + "-1";
        known.add(id);
    }

    /** Returns the node ID for a number. IDs sort in the order of their numbers. */
    public static NodeId id(int number) {
        return new NodeId(String.format(Locale.ROOT, "%040x", number));
    }

    /** Runs {@code CLUSTER RESET SOFT}. */
    void resetSoft() {
        role = NodeRole.PRIMARY;
        primary = Optional.empty();
        primarySlots = null;
        listedAsPrimary = false;
        link.reset();
        keys = 0;
        data = null;
        history = ReplicationHistory.NONE;
        lost.clear();
        known.retainAll(Set.of(id));
        seenSlots.clear();
    }

    /** Denies the process any CPU time from {@code nanos} until {@code untilNanos}. */
    public void starve(long nanos, long untilNanos) {
        hung = true;
        cpuWait.begin(untilNanos);
    }

    /** Returns whether the node answers a request within the timeout. */
    public boolean answersWithin(long nanos, long timeoutNanos) {
        return up && (!hung || cpuWait.endsWithin(nanos, timeoutNanos));
    }

    public NodeId id() {
        return id;
    }

    public boolean isStandalone() {
        return standalone != null;
    }

    /** Returns the state of a node without cluster mode. */
    public FakeStandalone standalone() {
        return Objects.requireNonNull(standalone, "the node runs in cluster mode");
    }

    /** Returns the name of the node's group; empty in cluster mode. */
    public String group() {
        return standalone == null ? "" : standalone.group;
    }

    public boolean isUp() {
        return up;
    }

    public boolean isFenced() {
        return fenced;
    }

    /** Returns the number of up-to-date replicas that every write needs. */
    public int requiredReplicas() {
        return required;
    }

    /** Sets the number of up-to-date replicas that every write needs. */
    public void requireReplicas(int replicas) {
        required = replicas;
    }

    public boolean isPaused(long nanos) {
        return pausedUntilNanos > nanos;
    }

    /** Pauses writes indefinitely, and counts this many expired timers. */
    public void pauseForTimer(int count) {
        pausedUntilNanos = Long.MAX_VALUE;
        expiredTimers += count;
    }

    public void resumeAfterTimers() {
        pausedUntilNanos = Long.MIN_VALUE;
        expiredTimers = 0;
        timerNoticed = false;
    }

    public String runId() {
        return runId;
    }

    public String replicationId() {
        return replicationId;
    }

    /** Returns the previous replication ID; empty if there is none. */
    public String formerReplicationId() {
        return formerReplicationId;
    }

    /** Returns whether this is a replica that has completed its first sync and is not in a full sync now. */
    public boolean isSynced() {
        return role == NodeRole.REPLICA && link.synced && !link.inFullSync;
    }

    /** Stalls the node's full syncs, or lets them complete again. */
    public void stallFullSyncs(boolean stall) {
        fullSyncsStall = stall;
        if (!stall) {
            stuckSinceNanos = OptionalLong.empty();
        }
    }

    /** Returns whether the node has stopped answering. */
    public boolean isHung() {
        return hung;
    }

    public long keys() {
        return keys;
    }

    public long offset() {
        return offset;
    }

    /** Deletes all data and starts a new replication history, so that no partial resync is possible. */
    public void empty() {
        keys = 0;
        data = null;
        history = ReplicationHistory.NONE;
        emptied++;
        replicationId = FakeReplication.history(port, "emptied-" + emptied);
        formerReplicationId = "";
        backlogFrom = FakeReplication.NO_BACKLOG;
        link.reset();
    }

    /** Loads the data set from a file. */
    void load(DataFile file) {
        data = file.data();
        keys = file.keys();
        history = file.history();
    }

    /** Returns whether the node blocks full syncs. The agent ensures that a fenced node does. */
    boolean blocksFullSyncs() {
        return syncHeld
                || barred
                || (standalone == null ? fenced || timerNoticed : standalone.syncGuard != SyncGuard.OPEN);
    }

    /** Sets the guard, as the agent does with {@code CONFIG SET}. */
    public void setSyncGuard(SyncGuard guard) {
        syncHeld = guard.awaitsLeader();
        elected = guard == SyncGuard.ELECTED;
        barred = guard == SyncGuard.BARRED;
        if (standalone != null) {
            standalone.syncGuard = syncHeld ? SyncGuard.OPEN : guard;
        }
    }

    /**
     * Sets the state that a new agent leaves on a recently started primary, when the agent cannot tell whether that
     * primary was promoted.
     */
    public void markAsJustStarted() {
        syncHeld = true;
        elected = false;
        holdsLoadedData = true;
    }

    boolean hasBacklog() {
        return backlogFrom != FakeReplication.NO_BACKLOG;
    }

    /** Returns the offset at which the previous replication ID ended; 0 if there is none. */
    public long forkOffset() {
        return formerReplicationId.isEmpty() ? 0 : formerEnd;
    }

    /** Returns the replication position of the data that the process loaded, if the file contained one. */
    ResumePoint resumed() {
        return holdsLoadedData && !formerReplicationId.isEmpty()
                ? new ResumePoint(formerReplicationId, formerEnd + 1)
                : ResumePoint.UNKNOWN;
    }

    /** Returns how long the link to the primary has been down; -1 if it is up. */
    public long linkDownNanos(long nanos) {
        return link.downNanos(role == NodeRole.REPLICA, nanos);
    }

    /** Marks the replica as in sync with its primary and receiving the replication stream. */
    public void onLinkUp() {
        link.established();
        holdsLoadedData = false;
    }

    public boolean follows(FakeNode other) {
        return primary.isPresent() && primary.get().equals(other.id);
    }

    public void follow(NodeId other) {
        link.disconnect();
        if (!primary.equals(Optional.of(other))) {
            primarySlots = null;
            primaryOfPrimary = Optional.empty();
        }
        if (role == NodeRole.PRIMARY) {
            // A demoted primary requests a partial resync from the end of its own history.
            link.canPartialResync = true;
            link.synced = false;
        }
        role = NodeRole.REPLICA;
        listedAsPrimary = false;
        primary = Optional.of(other);
        own(SlotSet.empty());
    }

    /** Returns the settings as the node reports them. */
    NodeConfig reportedConfig() {
        if (syncHeld) {
            return elected ? config.withSyncGuard(SyncGuard.ELECTED) : config;
        }
        if (barred) {
            return config.withSyncGuard(SyncGuard.BARRED);
        }
        return standalone == null || standalone.syncGuard == SyncGuard.OPEN
                ? config
                : config.withSyncGuard(standalone.syncGuard);
    }
}
