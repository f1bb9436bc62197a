package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Optional;

/**
 * The commands that change the role of a server without cluster mode. Such a server exchanges no gossip, so its role
 * changes only by {@code REPLICAOF} or by a restart. A primary owns all slots, which stand for its keyspace.
 */
public final class FakeStandaloneCommands {
    private final VirtualTime time;
    private final FakeReplication replication;
    private final List<FakeNode> all;
    private FakeRedisCluster.Listener listener = new FakeRedisCluster.Listener() {};
    private boolean disconnectsClients = true;
    private boolean bootGuard = true;

    FakeStandaloneCommands(VirtualTime time, FakeReplication replication, List<FakeNode> all) {
        this.time = time;
        this.replication = replication;
        this.all = all;
    }

    void listen(FakeRedisCluster.Listener other) {
        listener = other;
    }

    /** Injects a bug: client connections are never closed. */
    public void keepClients() {
        disconnectsClients = false;
    }

    /** Injects a bug: a starting server accepts writes and serves full syncs at once. */
    public void omitBootGuard() {
        bootGuard = false;
    }

    /** Runs {@code REPLICAOF}. The server accepts any address, and keeps its data until a full sync. */
    public void replicaOf(FakeNode node, FakeNode primary) {
        if (!node.follows(primary)) {
            node.follow(primary.id);
            replication.redirect(node);
        }
        replication.replicate();
    }

    /** Runs {@code REPLICAOF NO ONE}, as an operator or a Sentinel does. */
    public void replicaOfNoOne(FakeNode node) {
        if (node.role == NodeRole.REPLICA) {
            makePrimary(node);
            replication.promote(node);
            replication.replicate();
        }
    }

    /** Promotes a replica as its agent does, which marks its data as authoritative. */
    void promote(FakeNode replica, FakeNode former) {
        replica.elected = true;
        listener.onTakeover(replica, former);
        replicaOfNoOne(replica);
    }

    /** Returns whether a replica waits for a full sync from the node. */
    public boolean hasWaitingReplica(FakeNode node) {
        return all.stream().anyMatch(other -> other.up && !other.link.up && FakeReplication.isConnected(other, node));
    }

    /** Runs {@code CLIENT KILL} for all clients. */
    public void disconnectClients(FakeNode node) {
        node.unread.writes = 0;
        node.standalone().disconnects += disconnectsClients ? 1 : 0;
    }

    /** Gives a starting process the role from its config file, whatever the role of the previous process was. */
    void boot(FakeNode node) {
        FakeStandalone standalone = node.standalone();
        node.fenced = bootGuard;
        node.syncHeld &= bootGuard;
        standalone.syncGuard = SyncGuard.OPEN;
        standalone.disconnects++;
        standalone.listeningSinceNanos = time.nanos();
        standalone.configuredPrimary.ifPresentOrElse(primary -> node.follow(primary.id), () -> makePrimary(node));
    }

    private static void makePrimary(FakeNode node) {
        node.role = NodeRole.PRIMARY;
        node.primary = Optional.empty();
        node.own(SlotSet.all());
    }

    /** Returns the heartbeat section that the node's agent sends. */
    public GroupReport report(FakeNode node) {
        int connected = 0;
        for (FakeNode other : all) {
            connected += other.up && FakeReplication.isConnected(other, node) ? 1 : 0;
        }
        FakeStandalone standalone = node.standalone();
        long listenedMillis = (time.nanos() - standalone.listeningSinceNanos) / 1_000_000;
        return new GroupReport(
                standalone.group,
                standalone.sentinels,
                node.up && listenedMillis >= GroupReport.HELLO_WINDOW_MILLIS,
                connected,
                Optional.empty());
    }
}
