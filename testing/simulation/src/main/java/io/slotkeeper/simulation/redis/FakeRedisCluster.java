package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Simulates how Redis nodes behave among themselves, with timings measured on real servers. Gossip takes 10 ms after a
 * takeover and 25 ms after a restart, and a restarted primary rejects writes for 2 s. Replication is immediate or has a
 * fixed lag. A node learns about other nodes only over working connections.
 *
 * <p>A node without cluster mode takes no part in gossip, and has no such 2 s; see {@link FakeStandaloneCommands}.
 */
public final class FakeRedisCluster {
    /** The number of bytes that one written key adds to the replication offset. */
    public static final long BYTES_PER_KEY = 10;

    /** A silent replica stops counting after this time, as with {@code min-replicas-max-lag 1}. */
    private static final long MAX_REPLICA_LAG_NANOS = 1_600_000_000L;

    private static final long NO_WRITES_AFTER_START_NANOS = 2_000_000_000L;

    private final VirtualTime time;
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes = new HashMap<>();
    /** All nodes, sorted by ID. */
    private final List<FakeNode> all = new ArrayList<>();

    /** The nodes in cluster mode, sorted by ID. */
    private final List<FakeNode> members = new ArrayList<>();

    private final List<FakeNode> readable = Collections.unmodifiableList(all);

    private final FakeReplication replication;
    private final FakeNodeTables tables;
    private final FakeGossip gossip;
    private final NodeStateBuilder nodeStates;
    private final FakeClusterCommands commands;
    private final FakeStandaloneCommands standalone;
    private Listener listener = new Listener() {};
    private boolean holdsSync = true;
    private boolean bootGuard;
    /** The run IDs of the processes that are blocked by a script, and whether that script has written. */
    private final Map<String, Boolean> scripts = new HashMap<>();

    private boolean fencesLeak;
    private boolean startsDuringOtherFault;
    private Persistence persistence = Persistence.NONE;
    private Release release = Release.REDIS_7_0;

    /** Receives the events that affect a shard's data. */
    public interface Listener {
        /** A write was acknowledged. */
        default void onAcknowledged(FakeNode node, Write write) {}

        /** A replica has become primary. */
        default void onTakeover(FakeNode node, FakeNode former) {}

        /** A node has lost slots through gossip. */
        default void onSlotsLost(FakeNode node, FakeNode winner) {}

        /** A node has a new config epoch, and therefore a stronger claim. */
        default void onEpochRaised(FakeNode node) {}

        /**
         * A node has started from its files.
         *
         * @param lostWrites whether it lacks writes that its previous process held
         * @param duringOtherFault see {@link FakeRedisCluster#startsDuringOtherFault}
         */
        default void onStarted(FakeNode node, boolean lostWrites, boolean duringOtherFault) {}

        /** A full sync is about to overwrite a replica's data. */
        default void onOverwrite(FakeNode primary, FakeNode replica) {}
    }

    public FakeRedisCluster(VirtualTime time, BiPredicate<FakeNode, FakeNode> connected) {
        this.time = time;
        this.connected = connected;
        this.replication = new FakeReplication(time, connected, nodes, all);
        this.tables = new FakeNodeTables(time, members);
        this.gossip = new FakeGossip(time, connected, nodes, members, replication, tables);
        this.commands = new FakeClusterCommands(connected, nodes, replication, tables, gossip);
        this.standalone = new FakeStandaloneCommands(time, replication, all);
        this.nodeStates = new NodeStateBuilder(connected, nodes, members, tables);
    }

    public void add(FakeNode node) {
        nodes.put(node.id, node);
        all.add(node);
        all.sort(Comparator.comparing(FakeNode::id));
        members.clear();
        all.stream().filter(each -> !each.isStandalone()).forEach(members::add);
    }

    public void listen(Listener other) {
        listener = other;
        commands.listen(other);
        standalone.listen(other);
        gossip.listen(other);
        replication.listen(other);
    }

    /** Sets whether another fault is active when the next nodes start. */
    public void startsDuringOtherFault(boolean during) {
        startsDuringOtherFault = during;
    }

    /** Sets the persistence that the nodes report to migrations. It does not affect their simulated disks. */
    public void reportPersistence(Persistence reported) {
        persistence = reported;
    }

    public Persistence reportedPersistence() {
        return persistence;
    }

    /** Injects a bug: a starting node allows full syncs at once. */
    public void allowFullSyncsAtStart() {
        holdsSync = false;
    }

    /** Injects a bug: fenced nodes accept writes. */
    public void leakFences() {
        fencesLeak = true;
    }

    /** Injects a bug: a replica that cannot authenticate reports its link as up. */
    public void hideBrokenLinks() {
        nodeStates.hideBrokenLinks();
    }

    /** Sets the server release to simulate. */
    public void release(Release other) {
        release = other;
        replication.release(other);
        tables.release(other);
        gossip.release(other);
        commands.release(other);
        nodeStates.release(other);
    }

    /** Sets the replication lag. */
    public void lag(long micros) {
        replication.lag(micros);
    }

    /** Returns the {@code CLUSTER} commands that agents and operators can run. */
    public FakeClusterCommands commands() {
        return commands;
    }

    /** Returns the commands for nodes without cluster mode. */
    public FakeStandaloneCommands standalone() {
        return standalone;
    }

    /** Returns the acknowledgments that {@code WAIT} counts. */
    public FakeAcknowledgments acknowledgments() {
        return replication.acknowledgments();
    }

    public Collection<FakeNode> nodes() {
        return readable;
    }

    public FakeNode node(NodeId id) {
        return nodes.get(id);
    }

    public boolean acceptsWrites(FakeNode node) {
        return node.up
                && !node.hung
                && node.role == NodeRole.PRIMARY
                && !node.slots.isEmpty()
                && (!node.fenced || fencesLeak)
                && !node.diskFull
                && (node.required == 0 || countGoodReplicas(node) >= node.required)
                && !node.isPaused(time.nanos())
                && !hasJustStarted(node);
    }

    private boolean hasJustStarted(FakeNode node) {
        return !node.isStandalone() && time.nanos() - node.startedNanos < NO_WRITES_AFTER_START_NANOS;
    }

    /**
     * Returns the number of replicas that the primary counts as up to date. A replica whose process is down stops
     * counting at once.
     */
    public int countGoodReplicas(FakeNode primary) {
        int count = 0;
        for (FakeNode n : all) {
            if (n.up
                    && FakeReplication.isLinked(n, primary)
                    && time.nanos() - n.link.lastAckNanos <= MAX_REPLICA_LAG_NANOS) {
                count++;
            }
        }
        return count;
    }

    /** Writes keys of ten bytes each, or deletes them if the number is negative, and returns whether the write is acknowledged. */
    public boolean write(FakeNode node, long keys) {
        if (!acceptsWrites(node)) {
            return false;
        }
        node.keys += keys;
        replication.onWrite(node, Math.abs(keys) * BYTES_PER_KEY);
        node.data = new Write(node.data);
        listener.onAcknowledged(node, node.data);
        replication.replicate();
        return true;
    }

    /** Deletes all keys of a primary and writes a new key, as a client. Returns whether the primary accepted this. */
    public boolean flush(FakeNode node) {
        if (!acceptsWrites(node)) {
            return false;
        }
        node.keys = 0;
        return write(node, 1);
    }

    /** Returns whether the servers support functions (7.0 and later), in which agents store the replication history. */
    public boolean storesHistory() {
        return release.isAtLeast(Release.REDIS_7_0);
    }

    /** Replicates an agent's own write, such as an update of the stored replication history. */
    public void replicateAgentWrite(FakeNode node, long bytes) {
        replication.onWrite(node, bytes);
        replication.replicate();
    }

    /** Sends a client write to a node. A hanging process executes the write when it resumes. */
    public void clientWrites(FakeNode node) {
        if (node.up && node.hung) {
            node.unread.writes++;
        } else {
            write(node, 1);
        }
    }

    /** Resumes a hanging process, which first executes the writes that clients have sent meanwhile. */
    public void resume(FakeNode node) {
        if (!node.up) {
            return;
        }
        node.hung = false;
        node.stopped = false;
        node.resumes++;
        while (node.unread.writes > 0) {
            node.unread.writes--;
            write(node, 1);
        }
        replication.readBuffered(node);
        replication.replicate();
    }

    /** Starts an endless read-only script. */
    public void runEndlessScript(FakeNode node) {
        node.hung = true;
        scripts.put(node.runId, false);
    }

    /** Starts an endless script that has written, so that it cannot be killed. */
    public void runEndlessWriteScript(FakeNode node) {
        node.hung = true;
        scripts.put(node.runId, true);
    }

    public boolean isInScript(FakeNode node) {
        return node.hung && !node.stopped && scripts.containsKey(node.runId);
    }

    /** Runs {@code SCRIPT KILL}, and returns whether a script was stopped. */
    public boolean stopScript(FakeNode node) {
        boolean stopped = scripts.remove(node.runId, false);
        if (stopped) {
            resume(node);
        }
        return stopped;
    }

    /** Makes cluster nodes start fenced. Nodes without cluster mode always do. */
    public void useBootGuard() {
        bootGuard = true;
    }

    public void crash(FakeNode node) {
        if (node.up) {
            node.dataAtExit = node.data;
            node.disk.onExit(node);
        }
        node.up = false;
        node.cpuWait.end();
        node.link.disconnect();
        node.unread.clear();
        replication.replicate();
    }

    public void start(FakeNode node, boolean empty) {
        node.up = true;
        node.hung = false;
        node.fenced = bootGuard;
        node.required = 0;
        node.configured = false;
        node.syncHeld = holdsSync;
        node.elected = false;
        node.barred = false;
        node.resumeAfterTimers();
        node.unannounced = Optional.empty();
        node.bannedUntilNanos.clear();
        node.startedNanos = time.nanos();
        node.starts++;
        node.runId = "run-" + node.port + "-" + node.starts;
        Write held = node.dataAtExit;
        if (empty) {
            node.disk.clear(node);
        }
        if (node.isStandalone()) {
            standalone.boot(node);
        } else {
            loadClusterConfig(node);
        }
        replication.load(node);
        listener.onStarted(node, empty || !Write.holds(node.data, held), startsDuringOtherFault);
        gossip.afterStart();
    }

    private void loadClusterConfig(FakeNode node) {
        if (node.listedAsPrimary) {
            node.listedAsPrimary = false;
            node.role = NodeRole.PRIMARY;
            node.primary = Optional.empty();
        }
        if (node.role == NodeRole.REPLICA) {
            // The replica's cluster config file contains its primary's epoch, which releases after 6.2 ignore.
            node.configEpoch = release == Release.REDIS_6_2 ? NodeStateBuilder.claimedEpoch(node) : 0;
        }
        FakeNodeTables.claimUnownedSlots(node, node.disk.slots(node));
    }

    boolean isStuckInFullSync(FakeNode primary) {
        return replication.isStuck(primary);
    }

    /** Returns whether any replica receives the node's replication stream. */
    boolean hasOnlineReplica(FakeNode node) {
        return all.stream().anyMatch(n -> n.up && FakeReplication.isLinked(n, node));
    }

    /** Returns the replicas that a write to the node would reach now. */
    public Stream<FakeNode> reachableReplicas(FakeNode node) {
        return all.stream()
                .filter(n -> n.up && node.up && FakeReplication.isLinked(n, node) && connected.test(n, node));
    }

    /** Bars the replicas that are not connected to a primary, as its agent does. Silent links are closed first. */
    public void barReplicas(FakeNode primary) {
        primary.setSyncGuard(SyncGuard.BARRED);
        all.stream()
                .filter(n -> FakeReplication.isLinked(n, primary)
                        && time.nanos() - n.link.lastAckNanos > MAX_REPLICA_LAG_NANOS)
                .forEach(silent -> silent.link.drops = -1);
        primary.backlogFrom = primary.offset + 1;
        replicateAgentWrite(primary, BYTES_PER_KEY);
    }

    /** Returns the number of replicas that are connected to the node in any state, including a foreign one. */
    public int countConnections(FakeNode primary) {
        return (int) all.stream()
                        .filter(n -> n.up && FakeReplication.isConnected(n, primary))
                        .count()
                + (acknowledgments().hasForeignReplica(primary) ? 1 : 0);
    }

    public long lagMicros() {
        return replication.lagMicros();
    }

    public void holdSync(FakeNode replica) {
        replica.primary.map(nodes::get).ifPresent(primary -> primary.syncHeld = true);
        replica.link.reset();
    }

    public void gossipSoon() {
        gossip.scheduleSpread();
    }

    /** Spreads gossip periodically, for clusters with changes that do not trigger gossip themselves. */
    public void gossipEvery(long micros) {
        gossip.spreadEvery(micros);
    }

    /** Returns the slots that a replica believes its primary owns. */
    public SlotSet slotsOfPrimary(FakeNode replica) {
        return gossip.slotsOfPrimary(replica);
    }

    public void replicate() {
        replication.replicate();
    }

    public ReportedNodeState nodeState(FakeNode node) {
        replication.replicate();
        return nodeStates.of(node, countGoodReplicas(node), hasJustStarted(node));
    }
}
