package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.analysis.ShardConditions;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * Decides when a node of a group is told to replicate from the group's primary. Without cluster mode, a former primary stays
 * a primary, and a replica that restarts becomes one. {@code REPLICAOF} deletes nothing: the node keeps its data until a full
 * sync begins. So the question is whether that sync could begin before the two data sets have been compared.
 *
 * <pre>
 * the node                        the primary in the map                          result
 * follows it already              any                                             nothing to do
 * any                             follows this node                               wait for the election that settles it
 * any                             is a replica, and would pass a full sync on     wait for that election
 * is a replica, or has no keys    any other                                       replicate
 * is a primary with keys          is being formed                                 wait: the keys are not from this group
 * is a primary with keys          blocks full syncs                               replicate; the comparison follows
 * is a primary with keys          is down; its next process blocks full syncs     replicate, which makes it a candidate
 * is a primary with keys          serves                                          replicate, unless it has far more keys
 * is a primary with keys          is in an unknown state                          wait
 * </pre>
 */
final class ReplicateCondition {
    private ReplicateCondition() {}

    static boolean applies(RepairCase c) {
        ObservedNode primary = c.shard().primary();
        if (c.isPrimaryOfMap() || c.reported().primary().equals(Optional.of(primary.id()))) {
            return false;
        }
        if (primary.isUpAs(NodeRole.REPLICA)) {
            ReportedNodeState demoted = primary.reportedState().orElseThrow();
            return demoted.fullSyncBlocked()
                    && !demoted.primary().equals(Optional.of(c.observed().id()));
        }
        if (c.reportsRole(NodeRole.REPLICA) || c.reported().keys() == 0) {
            return true;
        }
        return !c.isForming()
                && (primary.isUpAs(NodeRole.PRIMARY)
                        ? !ShardConditions.wouldLoseKeysAsReplica(c.shard(), c.observed())
                        : primary.isPresumedDead());
    }

    static AgentCommand command(RepairCase c) {
        return new AgentCommand.Replicate(
                Endpoint.of(c.shard().primary().node()), c.reported().runId());
    }

    /** Returns whether the node follows another member of its group, as it does after a requested change of the primary. */
    static boolean followsMember(RepairCase c) {
        return c.reported().primary().flatMap(c.shard()::replica).isPresent();
    }
}
