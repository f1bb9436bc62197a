package io.slotkeeper.core.adopt;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.WriteObstacle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether a cluster can be released safely. A released node accepts writes and serves full syncs, so no data may
 * depend on either being blocked. All methods are pure.
 *
 * <ul>
 *   <li>Every agent is sending heartbeats.
 *   <li>No primary is blocking a full sync to a replica that has, or may have, data that the primary lacks.
 *   <li>No primary may turn out to be in that state.
 *   <li>No former primary still claims slots, or keeps keys that its successor may lack.
 *   <li>No replica has a disk error, which would crash it once it has its own settings again.
 * </ul>
 */
final class ReleaseCheck {
    private ReleaseCheck() {}

    /** Returns the problems, each with its remedy; empty if the cluster can be released. */
    static List<String> problems(List<ShardView> shards) {
        List<String> silent = shards.stream()
                .flatMap(ShardView::nodes)
                .filter(node -> !node.agentAlive())
                .map(ObservedNode::name)
                .toList();
        if (!silent.isEmpty()) {
            return List.of(
                    "no agent is sending heartbeats for " + String.join(", ", silent)
                            + ", so the previous settings cannot be restored there; start each missing agent again on its node's host");
        }
        return shards.stream().flatMap(ReleaseCheck::risks).toList();
    }

    /**
     * Returns why a running release must stop, as a clause: a primary has restarted since it began, and would overwrite
     * a replica.
     */
    static Optional<String> restartedPrimary(ShardView shard) {
        return shard.replicas().stream()
                .filter(replica -> ShardConditions.mayOverwrite(shard, replica))
                .map(replica ->
                        shard.primary().name() + " has restarted and may lack data that " + replica.name() + " holds")
                .findFirst();
    }

    private static Stream<String> risks(ShardView shard) {
        return shard.replicas().stream().flatMap(replica -> risk(shard, replica).stream());
    }

    private static Optional<String> risk(ShardView shard, ObservedNode replica) {
        String primary = shard.primary().name();
        if (replica.obstacle().filter(WriteObstacle::isDiskError).isPresent()) {
            return Optional.of(
                    replica.name() + " cannot write to its disk, and would crash after a release; repair or stop it");
        }
        if (ShardConditions.claims(shard, replica) || ShardConditions.wouldLoseKeysAsReplica(shard, replica)) {
            return Optional.of(replica.name() + " and " + primary
                    + " both act as the primary, and Redis would discard the data of one of them; wait until the first becomes a replica, or follow the advice in `slotkeeper"
                    + " status`");
        }
        if (!shard.shard().slots().isEmpty() && hasUnknownData(shard.primary())) {
            return Optional.of("the data on " + primary + " is unknown, and a full sync might overwrite newer data on "
                    + replica.name()
                    + "; wait until the primary responds, or follow the advice in `slotkeeper status`");
        }
        if (!shard.shard().slots().isEmpty() && shard.primary().isDown() && runsButCannotBePromoted(replica)) {
            return Optional.of(primary + " is down and might come back with less data than " + replica.name()
                    + ", which Redis cannot promote; follow the advice in `slotkeeper status` first");
        }
        if (!ShardConditions.mayOverwrite(shard, replica)) {
            return Optional.empty();
        }
        return Optional.of(
                primary + " has restarted and would overwrite " + replica.name() + ", which may hold newer data; "
                        + (replica.isUp()
                                ? "wait until Slotkeeper has compared their data, or follow the advice in `slotkeeper status`"
                                : "start that replica, or remove it with `slotkeeper remove-replica "
                                        + replica.node().agent() + "`"));
    }

    /**
     * Returns whether an unresponsive primary's data is unknown. It would be released as soon as it responds, whatever
     * it holds. A primary that is only slow still has its data.
     */
    private static boolean hasUnknownData(ObservedNode primary) {
        if (primary.isUpWithState() || primary.isDown()) {
            return false;
        }
        return primary.isUnusable()
                || primary.isIn(ProcessState.LOADING)
                || primary.reportedState().map(ReportedNodeState::isUnverified).orElse(true);
    }

    /**
     * Returns whether the replica may be running but Redis would not promote it. Redis never promotes a replica that
     * has had no replication link since its start.
     */
    private static boolean runsButCannotBePromoted(ObservedNode replica) {
        return !replica.isDown() && !(replica.isUp() && replica.reports(ReportedNodeState::synced));
    }
}
