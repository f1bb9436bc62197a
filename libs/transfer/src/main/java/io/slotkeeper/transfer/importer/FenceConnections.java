package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.Map;

/**
 * The connections of a {@link SourceFence}. A switchover of a group closes all client connections of the old primary,
 * whose fence must still be checked or lifted afterwards. Used by one thread at a time.
 */
final class FenceConnections implements Closeable {
    private final NodeAccess access;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private final Map<ShardNode, String> runIds = new HashMap<>();

    FenceConnections(NodeAccess access) {
        this.access = access;
    }

    /**
     * Returns the connection to a server.
     *
     * @throws IOException if the server has restarted since its first connection; it may now have a boot guard, which a
     *     lifted fence would remove
     */
    NodeLink link(ShardNode node) throws IOException {
        NodeLink link = links.get(node);
        if (link == null) {
            link = NodeLink.open(node, access);
            try {
                String runId = SourceHistory.runId(link);
                if (!runIds.computeIfAbsent(node, first -> runId).equals(runId)) {
                    throw new IOException(node + " has restarted during the cutover");
                }
            } catch (IOException e) {
                link.close();
                throw e;
            }
            links.put(node, link);
        }
        return link;
    }

    /** Runs an idempotent command, and repeats it once if the server has closed the connection. */
    ServerReply require(ShardNode node, String... words) throws IOException {
        NodeLink link = link(node);
        try {
            return link.require(words);
        } catch (RefusedByNodeException | SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            links.remove(node).close();
            return link(node).require(words);
        }
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
    }
}
