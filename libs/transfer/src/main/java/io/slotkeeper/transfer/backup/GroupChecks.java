package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a connection to a group's primary. A server without cluster mode answers reads in any role and never redirects,
 * so a count on the wrong server would go unnoticed. Thread-safe.
 */
final class GroupChecks {
    private static final Logger LOG = LoggerFactory.getLogger(GroupChecks.class);

    private final DataScope group;
    private final NodeAccess access;
    /** The server processes that the coordinators have confirmed as members of the group. */
    private final Set<String> confirmedRunIds = ConcurrentHashMap.newKeySet();

    private final Set<Integer> confirmedDatabases = ConcurrentHashMap.newKeySet();

    GroupChecks(DataScope group, NodeAccess access) {
        this.group = group;
        this.access = access;
    }

    /** Throws a retryable exception unless the server is a primary of this group, and is not about to be replaced. */
    void requireServingPrimary(NodeLink link) throws IOException {
        if (!link.require("INFO", "replication").infoField("role").equals("master")) {
            throw new IOException(link.node() + " is no longer the primary of " + group);
        }
        if (KeyLossDetector.isFencedOrUnverified(link)) {
            throw new IOException("the primary " + link.node() + " of " + group
                    + " is fenced or has just restarted; see `slotkeeper status` for details");
        }
        String runId = link.require("INFO", "server").infoField("run_id");
        if (!confirmedRunIds.contains(runId)) {
            group.requireOwnPrimary(link.node());
            confirmedRunIds.add(runId);
        }
    }

    /**
     * Selects a database on the primary. At its first use, the replicas must have it too: one that lacks it would store
     * the keys in another database, or exit.
     *
     * @throws RestoreFailure if a node lacks the database
     */
    void select(NodeLink primary, int database, ShardMap.Shard shard) throws IOException {
        selectOn(primary, database);
        if (confirmedDatabases.contains(database)) {
            return;
        }
        for (ShardNode replica : shard.replicas()) {
            try (NodeLink link = NodeLink.open(replica, access)) {
                selectOn(link, database);
            } catch (RestoreFailure e) {
                throw e;
            } catch (IOException e) {
                LOG.debug("Could not check database {} on the replica {}", database, replica, e);
            }
        }
        confirmedDatabases.add(database);
    }

    private void selectOn(NodeLink link, int database) throws IOException {
        ServerReply reply = link.ask("SELECT", Integer.toString(database));
        if (reply.isError() && reply.text().contains("out of range")) {
            throw new RestoreFailure("the data has keys in database " + database + ", which " + link.node() + " of "
                    + group + " lacks. Set `databases " + (database + 1L)
                    + "` or more on every server of the group, and restart them");
        }
        if (reply.isError()) {
            RefusedByNodeException refused = new RefusedByNodeException(link.node(), "SELECT " + database, reply);
            throw RestoreFailure.isPermanent(reply) ? new RestoreFailure(refused.getMessage()) : refused;
        }
    }
}
