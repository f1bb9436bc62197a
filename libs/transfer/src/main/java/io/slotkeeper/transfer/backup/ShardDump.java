package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.HalfMovedSlots;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The dump of one shard, as a replica gets it when it begins anew: the state of one moment, sent straight from memory. Taken from a replica
 * that has all that its primary had when this began; else from the primary.
 *
 * <p>Nodes of a cluster that Slotkeeper is in charge of hold back such copies, since a replica could lose newer data by one. A node is told to
 * begin with this one, and holds back all others again as soon as it has.
 */
final class ShardDump implements Closeable {
    private static final int CATCH_UP_POLLS = 50;
    private static final long POLL_MILLIS = 100;

    private final ShardMap.Shard shard;
    private final NodeAccess access;
    private NodeLink link;
    private boolean fromReplica;
    private long usedMemory;
    private FullCopy copy;
    private String server = "";

    private ShardDump(ShardMap.Shard shard, NodeAccess access) {
        this.shard = shard;
        this.access = access;
    }

    /**
     * Finds a node and connects to it.
     *
     * @throws IOException if no node of the shard can give a dump now
     */
    static ShardDump prepare(ShardMap.Shard shard, NodeAccess access) throws IOException, InterruptedException {
        ShardDump dump = new ShardDump(shard, access);
        try (NodeLink primary = NodeLink.open(shard.primary(), access)) {
            requireWholeSlots(primary);
            Answer wanted = primary.require("INFO", "replication");
            for (ShardNode replica : shard.nodes().subList(0, shard.nodes().size() - 1)) {
                if (dump.isCaughtUp(replica, wanted)) {
                    dump.fromReplica = true;
                    return dump;
                }
            }
        }
        dump.link = NodeLink.open(shard.primary(), access);
        return dump;
    }

    private static void requireWholeSlots(NodeLink primary) throws IOException {
        HalfMovedSlots.requireNone(primary.node(), primary.ask("CLUSTER", "NODES"));
    }

    /** Offsets say nothing across histories: somebody may have told it to follow another shard's primary. */
    private boolean isCaughtUp(ShardNode replica, Answer wanted) throws InterruptedException {
        NodeLink there = null;
        try {
            there = NodeLink.open(replica, access);
            for (int i = 0; i < CATCH_UP_POLLS; i++) {
                Answer replication = there.require("INFO", "replication");
                if (!replication.info("master_link_status").equals("up")
                        || !replication.info("master_replid").equals(wanted.info("master_replid"))) {
                    break;
                }
                if (replication.number("master_repl_offset") >= wanted.number("master_repl_offset")) {
                    link = there;
                    return true;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
            there.close();
            return false;
        } catch (IOException e) {
            // Another node may do: the primary at last, whose failure is told.
            if (there != null) {
                there.close();
            }
            return false;
        }
    }

    /** Has the node begin; done when its memory is as it will be saved. */
    void start() throws IOException {
        server = version(link.require("INFO", "server"));
        usedMemory = link.require("INFO", "memory").number("used_memory");
        // Older servers do not know this one, and send what is written meanwhile as well; it is not read.
        link.ask("REPLCONF", "rdb-only", "1");
        FullCopy.acceptValkeyFormat(link);
        try (NodeLink control = NodeLink.open(link.node(), access)) {
            String delay = control.require("CONFIG", "GET", SyncGuard.SETTING).setting();
            boolean held = SyncGuard.parse(delay).awaitsLeader();
            if (held && !fromReplica) {
                throw new IOException(
                        link.node() + " holds back copies until its data has been compared with its replicas':"
                                + " `slotkeeper status` says what it waits for");
            }
            if (held) {
                control.require("CONFIG", "SET", SyncGuard.SETTING, SyncGuard.OPEN.value());
            }
            try {
                copy = FullCopy.begin(link);
            } finally {
                if (held) {
                    control.require("CONFIG", "SET", SyncGuard.SETTING, delay);
                }
            }
        }
        // Keys may have begun to leave since this was prepared.
        try (NodeLink primary = NodeLink.open(shard.primary(), access)) {
            requireWholeSlots(primary);
        }
    }

    private static String version(Answer server) {
        String valkey = server.info("valkey_version");
        return valkey.isEmpty() ? "Redis " + server.info("redis_version") : "Valkey " + valkey;
    }

    /** Returns the RDB. Reading it throws a {@link LostNodeException} if the connection is lost. */
    InputStream open(FullCopy.Arrivals arrivals) throws IOException {
        return copy.open(arrivals);
    }

    /** The memory use of the node, as an estimate of the size of its RDB. */
    long usedMemory() {
        return usedMemory;
    }

    ShardMap.Shard shard() {
        return shard;
    }

    /** What the manifest says of it. */
    Manifest.Dump describe(List<String> files, long bytes, String sha256) {
        return new Manifest.Dump(
                shard.id(),
                shard.slots().toString(),
                files,
                bytes,
                sha256,
                link.node().toString(),
                fromReplica ? "replica" : "primary",
                server,
                copy.history(),
                copy.offset());
    }

    /** Where it comes from, for people. */
    @Override
    public String toString() {
        return (fromReplica ? "replica " : "primary ") + link.node();
    }

    @Override
    public void close() {
        if (link != null) {
            link.close();
        }
    }
}
