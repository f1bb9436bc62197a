package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;

/**
 * Keeps an import from following a server that has lost data. Every new connection and every read is checked against the position that has been
 * imported. After one failed check all later checks fail too. Thread-safe.
 */
final class SourceHistory {
    private SourcePosition position;
    private boolean diverged;

    /** The source may lack data that the cluster holds. */
    static final class DivergedException extends IOException {
        private static final long serialVersionUID = 1L;

        DivergedException(String message) {
            super(message);
        }

        static DivergedException at(SourcePosition position) {
            return new DivergedException(
                    "the replication history of the source does not continue what was imported from "
                            + position.address() + ", as after a restart or a failover that lost data");
        }
    }

    SourceHistory(SourcePosition position) {
        this.position = position;
    }

    static String runId(NodeLink link) throws IOException {
        return link.require("INFO", "server").infoField("run_id");
    }

    /** Connects to the server and checks it. */
    NodeLink connect(ShardNode node, NodeAccess access) throws IOException {
        return NodeLink.open(node, access).prepare(link -> check(runId(link), link.require("INFO", "replication")));
    }

    /**
     * Checks an {@code INFO replication} reply from a connection that {@link #connect} has opened. The server may have
     * become a replica since.
     */
    synchronized void check(ServerReply replication) throws DivergedException {
        check(position.runId(), replication);
    }

    private synchronized void check(String runId, ServerReply replication) throws DivergedException {
        diverged = diverged || !position.isContinuedBy(runId, replication);
        requireContinuous();
        position = new SourcePosition(
                position.address(), runId, replication.infoField("master_replid"), position.offset());
    }

    synchronized void requireContinuous() throws DivergedException {
        if (diverged) {
            throw DivergedException.at(position);
        }
    }

    /** Records that a full sync has started on a checked connection. */
    synchronized void onFullSync(String replicationId, long offset) {
        position = new SourcePosition(position.address(), position.runId(), replicationId, offset);
    }

    /** Records that data up to this offset is about to be written to the cluster. */
    synchronized void advanceTo(long offset) {
        position = position.advancedTo(offset);
    }

    synchronized SourcePosition position() {
        return position;
    }
}
