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
 * The RDB of one shard, obtained by a full sync: a point-in-time snapshot that is streamed from memory. It is taken
 * from a replica that has caught up with the primary's offset at the start of the backup, or else from the primary.
 *
 * <p>Nodes that Slotkeeper manages may block full syncs, because a full sync could overwrite newer data on a replica.
 * This class lifts the block on a replica for its own sync, and restores it as soon as the sync has started. It never
 * lifts the block on a primary.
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
     * Chooses a node and connects to it.
     *
     * @throws IOException if no node of the shard can provide an RDB now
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

    /**
     * Waits until the replica has reached the primary's offset, and keeps the connection if it does. The replication
     * IDs must match too, because the replica may have been pointed at another shard's primary.
     */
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
            // Try the next node. The primary is tried last, and its failure is reported.
            if (there != null) {
                there.close();
            }
            return false;
        }
    }

    /** Requests the full sync, and returns once the node has taken its snapshot. */
    void start() throws IOException {
        server = version(link.require("INFO", "server"));
        usedMemory = link.require("INFO", "memory").number("used_memory");
        // Older servers lack rdb-only and also send the replication stream, which is not read.
        link.ask("REPLCONF", "rdb-only", "1");
        FullCopy.acceptValkeyFormat(link);
        try (NodeLink control = NodeLink.open(link.node(), access)) {
            String delay = control.require("CONFIG", "GET", SyncGuard.SETTING).setting();
            boolean held = SyncGuard.parse(delay).awaitsLeader();
            if (held && !fromReplica) {
                throw new IOException(
                        link.node() + " blocks full syncs until its data has been compared with its replicas' data;" + " see `slotkeeper status` for details");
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
        // A key-by-key migration may have started since prepare().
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

    /** Returns the memory use of the node, as an estimate of the size of its RDB. */
    long usedMemory() {
        return usedMemory;
    }

    ShardMap.Shard shard() {
        return shard;
    }

    /** Returns the manifest entry for this RDB. */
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

    /** Returns the role and address of the node, for messages. */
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
