package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * What Redis nodes do among themselves, as measured on real ones: gossip needs 10 ms after a takeover and 25 ms
 * after a restart, a restarted primary accepts no writes for 2 s. Replication is at once, or lags. A node knows of others
 * what it was told over connections that work.
 */
public final class FakeRedisCluster {
    /** What a written key adds to the replication offset. */
    public static final long BYTES_PER_KEY = 10;

    /** A replica that says nothing is missed after so long, as with {@code min-replicas-max-lag} 1. */
    private static final long IN_TIME_NANOS = 1_600_000_000L;

    private static final long NO_WRITES_AFTER_START_NANOS = 2_000_000_000L;

    private final VirtualTime time;
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes = new HashMap<>();
    /** In the order of their ids. */
    private final List<FakeNode> all = new ArrayList<>();

    private final List<FakeNode> readable = Collections.unmodifiableList(all);

    private final FakeReplication replication;
    private final FakeNodeTables tables;
    private final FakeGossip gossip;
    private final NodeViews views;
    private final FakeClusterCommands commands;
    private Listener listener = new Listener() {};
    private boolean holdsSync = true;
    private boolean bootGuard;
    /** Run ids of the processes that a script blocks. */
    private final Set<String> scripts = new HashSet<>();

    private boolean fencesLeak;
    private boolean startsDuringOtherFault;
    private Release release = Release.REDIS_7_0;

    /** Hears of what the history of a shard is made of. */
    public interface Listener {
        /** A write was acknowledged. */
        default void acknowledged(FakeNode node, Write write) {}

        /** A replica has become primary. */
        default void tookOver(FakeNode node, FakeNode former) {}

        /** Gossip has taken slots from a node. */
        default void lostSlots(FakeNode node, FakeNode winner) {}

        /** A node has a new config epoch, and so a stronger claim. */
        default void raised(FakeNode node) {}

        /**
         * A node has started from its files.
         *
         * @param withLess whether it lacks writes that its previous process held
         * @param duringOtherFault see {@link FakeRedisCluster#startsDuringOtherFault}
         */
        default void started(FakeNode node, boolean withLess, boolean duringOtherFault) {}

        /** A full copy is about to replace what a replica holds. */
        default void overwrites(FakeNode primary, FakeNode replica) {}
    }

    public FakeRedisCluster(VirtualTime time, BiPredicate<FakeNode, FakeNode> connected) {
        this.time = time;
        this.connected = connected;
        this.replication = new FakeReplication(time, connected, nodes, all);
        this.tables = new FakeNodeTables(time, all);
        this.gossip = new FakeGossip(time, connected, nodes, all, replication, tables);
        this.commands = new FakeClusterCommands(connected, nodes, replication, tables, gossip);
        this.views = new NodeViews(connected, all);
    }

    public void add(FakeNode node) {
        nodes.put(node.id, node);
        all.add(node);
        all.sort(Comparator.comparing(FakeNode::id));
    }

    public void listen(Listener other) {
        listener = other;
        commands.listen(other);
        gossip.listen(other);
        replication.listen(other);
    }

    /** Whether something else is wrong with the cluster when the next nodes start. */
    public void startsDuringOtherFault(boolean during) {
        startsDuringOtherFault = during;
    }

    /** A mistake: nodes that start feed their replicas at once. */
    public void feedAtOnce() {
        holdsSync = false;
    }

    /** A mistake: fenced nodes take writes. */
    public void leakFences() {
        fencesLeak = true;
    }

    /** A mistake: a replica that cannot log in is said to be linked. */
    public void hideBrokenLinks() {
        views.hideBrokenLinks();
    }

    /** What kind of servers they are. */
    public void release(Release other) {
        release = other;
        replication.release(other);
        tables.release(other);
        gossip.release(other);
        commands.release(other);
        views.release(other);
    }

    /** From now on replicas receive what is written so much later. */
    public void lag(long micros) {
        replication.lag(micros);
    }

    /** What agents and people tell the nodes. */
    public FakeClusterCommands commands() {
        return commands;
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
                && (node.required == 0 || inTime(node) >= node.required)
                && !node.isPaused(time.nanos())
                && !isYoung(node);
    }

    private boolean isYoung(FakeNode node) {
        return time.nanos() - node.startedNanos < NO_WRITES_AFTER_START_NANOS;
    }

    /** Replicas that the primary has heard lately, as it counts them; one whose process is gone is missed at once. */
    private int inTime(FakeNode primary) {
        int count = 0;
        for (FakeNode n : all) {
            if (n.up && FakeReplication.isLinked(n, primary) && time.nanos() - n.link.heardNanos <= IN_TIME_NANOS) {
                count++;
            }
        }
        return count;
    }

    /** Writes some keys of ten bytes each. Returns whether they are acknowledged. */
    public boolean write(FakeNode node, long keys) {
        if (!acceptsWrites(node)) {
            return false;
        }
        node.keys += keys;
        replication.wrote(node, keys * BYTES_PER_KEY);
        node.data = new Write(node.data);
        listener.acknowledged(node, node.data);
        replication.replicate();
        return true;
    }

    /** A client deletes all keys of a primary, and writes another one. Returns whether it was let. */
    public boolean flush(FakeNode node) {
        if (!acceptsWrites(node)) {
            return false;
        }
        node.keys = 0;
        return write(node, 1);
    }

    /** Servers from 7.0 on have functions, in which agents note how new the data is. */
    public boolean keepsNotes() {
        return release.isAtLeast(Release.REDIS_7_0);
    }

    /** An agent has changed what is noted in the node's data. */
    public void note(FakeNode node, long bytes) {
        replication.wrote(node, bytes);
        replication.replicate();
    }

    /** A client sends a write to a node. A hung process finds it when it goes on. */
    public void clientWrites(FakeNode node) {
        if (node.up && node.hung) {
            node.unread.writes++;
        } else {
            write(node, 1);
        }
    }

    /** A hung process goes on: first of all it reads what clients have sent. */
    public void resume(FakeNode node) {
        if (!node.up) {
            return;
        }
        node.hung = false;
        node.stopped = false;
        while (node.unread.writes > 0) {
            node.unread.writes--;
            write(node, 1);
        }
        replication.readBuffered(node);
        replication.replicate();
    }

    /** An endless read-only script begins. */
    public void runEndlessScript(FakeNode node) {
        node.hung = true;
        scripts.add(node.runId);
    }

    /** {@code SCRIPT KILL} on a replica. Returns whether a script was stopped. */
    public boolean stopScript(FakeNode node) {
        boolean stopped = node.role == NodeRole.REPLICA && scripts.remove(node.runId);
        if (stopped) {
            resume(node);
        }
        return stopped;
    }

    /** From now on nodes start fenced. */
    public void useBootGuard() {
        bootGuard = true;
    }

    public void crash(FakeNode node) {
        node.held = node.up ? node.data : node.held;
        node.up = false;
        node.starvation.forget();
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
        node.pausedUntilNanos = Long.MIN_VALUE;
        node.untold = Optional.empty();
        node.bannedUntilNanos.clear();
        node.startedNanos = time.nanos();
        node.starts++;
        node.runId = "run-" + node.port + "-" + node.starts;
        Write held = node.held;
        if (empty) {
            node.disk.clear(node);
        }
        if (node.passesForPrimary) {
            node.passesForPrimary = false;
            node.role = NodeRole.PRIMARY;
            node.primary = Optional.empty();
        }
        if (node.role == NodeRole.REPLICA) {
            // Its file names its primary's, which later servers pass over.
            node.configEpoch = release == Release.REDIS_6_2 ? NodeViews.claimedEpoch(node) : 0;
        }
        FakeNodeTables.claimWhatIsNobodys(node, node.disk.slots(node));
        replication.load(node);
        listener.started(node, empty || !Write.holds(node.data, held), startsDuringOtherFault);
        gossip.afterStart();
    }

    boolean isStuckInCopy(FakeNode primary) {
        return replication.isStuck(primary);
    }

    /** Whether replicas receive what is written to the node. */
    boolean isFollowed(FakeNode node) {
        return all.stream().anyMatch(n -> n.up && FakeReplication.isLinked(n, node));
    }

    /** The replicas that a write to the node would reach now. */
    public Stream<FakeNode> fedBy(FakeNode node) {
        return all.stream()
                .filter(n -> n.up && node.up && FakeReplication.isLinked(n, node) && connected.test(n, node));
    }

    public long lagMicros() {
        return replication.lagMicros();
    }

    public void holdSync(FakeNode replica) {
        replica.primary.map(nodes::get).ifPresent(primary -> primary.syncHeld = true);
        replica.link.lose();
    }

    public void gossipSoon() {
        gossip.soon();
    }

    /** For clusters in which more happens than what is followed by gossip of its own. */
    public void gossipEvery(long micros) {
        gossip.every(micros);
    }

    /** The slots that a replica takes its primary for the owner of. */
    public SlotSet slotsOfPrimary(FakeNode replica) {
        return gossip.slotsOfPrimary(replica);
    }

    void replicate() {
        replication.replicate();
    }

    public NodeView view(FakeNode node) {
        replication.replicate();
        return views.of(node, inTime(node), isYoung(node));
    }
}
