package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RDB of one shard, obtained by a full sync: a point-in-time snapshot that is streamed from memory. It is taken
 * from a replica that has caught up with the primary's offset at the start of the backup, or else from the primary.
 *
 * <p>Nodes that Slotkeeper manages may block full syncs, because a full sync could overwrite newer data on a replica.
 * This class lifts the block on a replica for its own sync, and restores it as soon as the sync has started. It never
 * lifts the block on a primary.
 */
final class ShardSnapshot implements Closeable {
    private static final int CATCH_UP_POLLS = 50;
    private static final long POLL_MILLIS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(ShardSnapshot.class);

    private final ShardMap.Shard shard;
    private final NodeAccess access;
    private NodeLink link;
    private boolean fromReplica;
    private long usedMemory;
    private FullSync fullSync;
    private String server = "";
    private List<String> indexes = List.of();

    private ShardSnapshot(ShardMap.Shard shard, NodeAccess access) {
        this.shard = shard;
        this.access = access;
    }

    /**
     * Chooses a node and connects to it.
     *
     * @throws IOException if no node of the shard can provide an RDB now
     */
    static ShardSnapshot prepare(ShardMap.Shard shard, NodeAccess access) throws IOException, InterruptedException {
        ShardSnapshot snapshot = new ShardSnapshot(shard, access);
        try (NodeLink primary = NodeLink.open(shard.primary(), access)) {
            requireNoHalfMovedSlots(primary);
            ServerReply primaryInfo = primary.require("INFO", "replication");
            for (ShardNode replica : shard.replicas()) {
                if (snapshot.tryUseReplica(replica, primaryInfo)) {
                    snapshot.fromReplica = true;
                    return snapshot;
                }
            }
        }
        snapshot.link = NodeLink.open(shard.primary(), access);
        return snapshot;
    }

    private static void requireNoHalfMovedSlots(NodeLink primary) throws IOException {
        primary.node().requireNoHalfMovedSlots(primary.ask("CLUSTER", "NODES"));
    }

    /**
     * Waits until the replica has reached the primary's offset, and keeps the connection if it does. The replication
     * IDs must match too, because the replica may have been pointed at another shard's primary.
     */
    private boolean tryUseReplica(ShardNode replica, ServerReply primaryInfo) throws InterruptedException {
        try {
            link = NodeLink.open(replica, access);
            for (int i = 0; i < CATCH_UP_POLLS; i++) {
                ServerReply replication = link.require("INFO", "replication");
                if (!replication.infoField("master_link_status").equals("up")
                        || !replication.infoField("master_replid").equals(primaryInfo.infoField("master_replid"))) {
                    break;
                }
                if (replication.infoNumber("master_repl_offset") >= primaryInfo.infoNumber("master_repl_offset")) {

                    return true;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (IOException e) {
            // Try the next node. The primary is tried last, and its failure is reported.
            LOG.debug("The replica {} cannot provide an RDB", replica, e);
        }
        close();
        return false;
    }

    /** Requests the full sync, and returns once the node has taken its snapshot. */
    void start() throws IOException {
        server = version(link.require("INFO", "server"));
        usedMemory = link.require("INFO", "memory").infoNumber("used_memory");
        indexes = SearchIndexes.of(link::ask);
        // Older servers lack rdb-only and also send the replication stream, which is not read.
        link.ask("REPLCONF", "rdb-only", "1");
        FullSync.acceptValkeyFormat(link);
        try (NodeLink control = NodeLink.open(link.node(), access)) {
            String delay = control.require("CONFIG", "GET", SyncGuard.SETTING).configValue();
            boolean syncsBlocked = SyncGuard.parse(delay).awaitsLeader();
            if (syncsBlocked && !fromReplica) {
                throw new IOException(
                        link.node() + " blocks full syncs until its data has been compared with its replicas' data;"
                                + " see `slotkeeper status` for details");
            }
            if (syncsBlocked) {
                control.require("CONFIG", "SET", SyncGuard.SETTING, SyncGuard.OPEN.value());
            }
            try {
                fullSync = FullSync.start(link);
            } finally {
                if (syncsBlocked) {
                    control.require("CONFIG", "SET", SyncGuard.SETTING, delay);
                }
            }
        }
        // A key-by-key migration may have started since prepare().
        try (NodeLink primary = NodeLink.open(shard.primary(), access)) {
            requireNoHalfMovedSlots(primary);
        }
    }

    private static String version(ServerReply server) {
        String valkey = server.infoField("valkey_version");
        return valkey.isEmpty() ? "Redis " + server.infoField("redis_version") : "Valkey " + valkey;
    }

    /** Returns the RDB. Reading it throws a {@link LostNodeException} if the connection is lost. */
    InputStream open(FullSync.ProgressListener progress) throws IOException {
        return fullSync.open(progress);
    }

    /** Returns the memory use of the node, as an estimate of the size of its RDB. */
    long usedMemory() {
        return usedMemory;
    }

    /** Returns the names of the search indexes when the snapshot started. */
    List<String> indexes() {
        return indexes;
    }

    ShardMap.Shard shard() {
        return shard;
    }

    /** Returns the manifest entry for this RDB. */
    Manifest.Dump describe(List<String> files, RdbSummary contents, Map<String, List<String>> identities) {
        return new Manifest.Dump(
                shard.id(),
                shard.slots().toString(),
                files,
                contents.bytes(),
                contents.sha256(),
                link.node().toString(),
                fromReplica ? "replica" : "primary",
                server,
                fullSync.replicationId(),
                fullSync.offset(),
                contents.keys(),
                identities.get(shard.id()));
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
