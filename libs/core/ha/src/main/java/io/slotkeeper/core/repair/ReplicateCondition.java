package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * Decides when a node of a group is told to replicate from the group's primary. Without cluster mode, a former primary stays
 * a primary, and a replica that restarts becomes one. {@code REPLICAOF} deletes nothing: the node keeps its data until a full
 * sync begins.  The {@link Gate} decides
 * whether that sync may begin. A node is also left alone in these cases:
 *
 * <ul>
 *   <li>The primary follows this node, or is a replica that would pass a full sync on. An election settles that.
 *   <li>The primary would pass foreign data on.
 *   <li>The Raft log still names the node as barred. It may have caught up from another node, and would pass the bar.
 *   <li>The group is being formed, and the node is a primary with keys, which are not from this group.
 * </ul>
 */
final class ReplicateCondition {
    private ReplicateCondition() {}

    static boolean applies(RepairCase c) {
        ObservedNode primary = c.shard().primary();
        if (c.isPrimaryOfMap() || (c.reported().primary().equals(Optional.of(primary.id())) && !needsAddress(c))) {
            return false;
        }
        if (isBarred(c)) {
            return false;
        }
        if (primary.isUpAs(NodeRole.REPLICA)) {
            ReportedNodeState demoted = primary.reportedState().orElseThrow();
            if (!demoted.fullSyncBlocked()
                    || demoted.primary().equals(Optional.of(c.observed().id()))) {
                return false;
            }
        }
        boolean hasOwnKeys =
                c.isForming() && c.reportsRole(NodeRole.PRIMARY) && c.reported().keys() > 0;
        return !hasOwnKeys
                && (c.shard().blocksFullSyncs() || !c.shard().data().isForeign(primary))
                && c.attach().isPermitted();
    }

    /** A replica is given the IP address of a primary that has a host name, and again when that address changes. */
    private static boolean needsAddress(RepairCase c) {
        return c.observed()
                        .condition()
                        .filter(NodeCondition::needsPrimaryAddress)
                        .isPresent()
                && c.servingPrimary().isPresent();
    }

    private static boolean isBarred(RepairCase c) {
        return c.shard().primary().isUp()
                && !c.shard().hasPrimaryRestarted()
                && c.shard()
                        .checkpoint()
                        .filter(checkpoint -> checkpoint
                                .safeguards()
                                .barred()
                                .contains(c.observed().id()))
                        .isPresent();
    }

    static PermittedCommand command(RepairCase c) {
        return PermittedCommands.replicate(
                c.attach().permit().orElseThrow(),
                Endpoint.of(c.shard().primary().node()));
    }

    /** Returns whether the node follows another member of its group, as it does after a requested change of the primary. */
    static boolean followsMember(RepairCase c) {
        return c.reported().primary().flatMap(c.shard()::replica).isPresent();
    }
}
