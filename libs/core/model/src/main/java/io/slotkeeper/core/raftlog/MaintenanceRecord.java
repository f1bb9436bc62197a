package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records that change the {@link Maintenance} state: pauses, drains and backups. */
public sealed interface MaintenanceRecord extends SlotMapRecord {

    /**
     * Pauses automatic failovers and repairs for one shard or for all shards. Replaces an existing pause.
     *
     * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
     * @param forMillis the duration, measured on the leaders' clocks
     * @param reason the reason that the operator gave; may be empty
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record MaintenancePaused(String shard, long forMillis, String reason, long atMillis) implements MaintenanceRecord {
        /** The reason code of the history event, and of every decision not to act because of a pause. */
        public static final String CODE = "MAINTENANCE_PAUSE";

        @Override
        public ApplyOutcome change(ClusterState state) {
            if (!shard.equals(Maintenance.CLUSTER)) {
                requireShard(state, shard);
            }

            String text = "Automatic failovers and repairs of "
                    + ShardNames.ofPause(state.map(), shard) + " are paused for "
                    + forMillis / 1000 + " s" + (reason.isEmpty() ? "." : ": " + reason + ".");
            return ApplyOutcome.unpublished(state.withMaintenance(
                            state.maintenance().withPause(shard, new Maintenance.Pause(forMillis, reason)))
                    .withHistory(atMillis, shard, type(), CODE, text, Map.of("forMillis", forMillis)));
        }
    }

    /**
     * Saves the remaining time of a maintenance pause, so that the next leader can continue the countdown without relying
     * on a wall clock.
     *
     * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
     * @param remainingMillis the remaining time
     */
    record PauseTimeUpdated(String shard, long remainingMillis) implements MaintenanceRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Maintenance.Pause pause = state.maintenance().pauses().get(shard);
            return ApplyOutcome.unpublished(
                    pause == null
                            ? state
                            : state.withMaintenance(state.maintenance()
                                    .withPause(shard, new Maintenance.Pause(remainingMillis, pause.reason()))));
        }
    }

    /**
     * Ends a maintenance pause.
     *
     * @param shard the shard id, or {@link Maintenance#CLUSTER} for all shards
     * @param code {@code RESUMED} if the operator ended the pause, or {@code PAUSE_OVER} if it expired
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record MaintenanceEnded(String shard, String code, long atMillis) implements MaintenanceRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            if (!state.maintenance().pauses().containsKey(shard)) {
                return ApplyOutcome.unpublished(state);
            }

            String text = "The maintenance pause of " + ShardNames.ofPause(state.map(), shard) + " is over.";
            return ApplyOutcome.unpublished(
                    state.withMaintenance(state.maintenance().withoutPause(shard))
                            .withHistory(atMillis, shard, type(), code, text, Map.of()));
        }
    }

    /**
     * Marks a node that the operator is about to restart. The node is not promoted until it has restarted.
     *
     * @param node the node id
     * @param runId the current run ID; a different run ID shows that the node has restarted
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record NodeDrained(NodeId node, String runId, long atMillis) implements MaintenanceRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Node known = require(
                    Optional.ofNullable(state.nodes().get(node)),
                    RejectReason.UNKNOWN_NODE,
                    "there is no node " + node);
            String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
            String text = known.label() + " is drained for a restart: it will not be promoted until it"
                    + " has restarted and is in sync.";
            return ApplyOutcome.unpublished(
                    state.withMaintenance(state.maintenance().withDrained(node, runId))
                            .withHistory(atMillis, shard, type(), "NODE_DRAINED", text, Map.of()));
        }
    }

    /**
     * Ends the drain of a node, which makes the node eligible for promotion again.
     *
     * @param node the node id
     * @param code {@code DRAIN_RESTARTED} if the node is back in sync, {@code DRAIN_UNDONE} if the operator cancelled the
     *     drain, or {@code DRAIN_FAILED} if the switchover of its shard failed
     * @param text a one-sentence explanation
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record DrainEnded(NodeId node, String code, String text, long atMillis) implements MaintenanceRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            if (!state.maintenance().drained().containsKey(node)) {
                return ApplyOutcome.unpublished(state);
            }
            String shard = state.map().shardOf(node).map(s -> s.id()).orElse("");
            return ApplyOutcome.unpublished(
                    state.withMaintenance(state.maintenance().withoutDrained(List.of(node)))
                            .withHistory(atMillis, shard, type(), code, text, Map.of()));
        }
    }

    /**
     * Records the outcome of a backup. Only a backup that is not good enters the history.
     *
     * @param group the group; {@link Maintenance#CLUSTER} for a cluster
     * @param goodMillis when a good backup began, in milliseconds since 1970; 0 for any other outcome
     * @param code the reason code of a backup that is not good
     * @param text its description
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record BackupReported(String group, long goodMillis, String code, String text, long atMillis)
            implements MaintenanceRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            ClusterState next = state.withMaintenance(state.maintenance().withGoodBackup(group, goodMillis));
            return ApplyOutcome.unpublished(
                    goodMillis > 0 ? next : next.withHistory(atMillis, group, type(), code, text, Map.of()));
        }
    }
}
