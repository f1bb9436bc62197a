package io.slotkeeper.core.migrate;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The interface through which the migrator reads the cluster state and acts on the cluster. The leader implements it.
 */
public interface MigrationPort {
    /** Returns the replicated state. */
    ClusterState state();

    /** Returns a shard that an unfinished operation refers to, and that is therefore in the slot map. */
    default Shard shard(String id) {
        return state().map().shard(id).orElseThrow();
    }

    Moment now();

    /** Returns whether the node responds to its agent and is a primary. */
    boolean servesAsPrimary(Node node);

    /** Returns why the slots must not change their owner yet, as one clause; empty if they may. */
    Optional<String> ownerChangeObstacle(SlotMove move, Shard from, Shard to);

    /**
     * Returns whether the shard's primary has restarted from disk, and it is not yet known whether another node has
     * more data.
     */
    boolean isUnverified(Shard shard);

    /**
     * Returns whether a manual migration of any of the slots has begun, even if the nodes have lost their slot states
     * since.
     */
    boolean wasStartedManually(SlotMove move);

    /** Returns the slots that the node claims in its latest report. */
    SlotSet ownedSlots(Node node);

    /**
     * Returns whether the node's takeover may have deleted the keys of slots that it did not own, even IMPORTING ones.
     */
    boolean mayTrimAtTakeover(Node node);

    /** Returns the run ID in the node's latest report. */
    String runId(Node node);

    /** Returns the agent's report about the data of the node's current process. */
    Optional<DataReport> data(Node node);

    /** Returns the config epoch in the node's latest report. */
    long configEpoch(Node node);

    /** Returns the IMPORTING and MIGRATING slots in the node's latest report. */
    List<OpenSlotGroup> openSlots(Node node);

    /** Returns whether a replica has acknowledged this primary's stream within the last second or two. */
    boolean hasReplicaKeepingUp(Node node);

    /** Returns whether the operator has declared that the shard's data may be lost. */
    boolean isCache(String shard);

    /** Returns whether the shard's primary has loaded keys of other shards from disk, which a repair has yet to delete. */
    boolean hasLeftoverKeys(Shard shard);

    /** Returns whether every shard with a promotable replica gets an in-sync set. */
    boolean confirmsWrites();

    /** Returns the replication offset in the node's latest report. */
    long offset(Node node);

    /** Returns whether the replica has reported this offset of the primary's current replication stream, or a later one. */
    boolean hasReached(Node replica, Node primary, long offset);

    /** Returns whether the node responds to its agent. */
    boolean isUp(Node node);

    /** Returns whether the replica responds to its agent, replicates from the primary and has its data. */
    boolean follows(Node replica, Node primary);

    /** Returns whether the node does not respond to its agent, but is not considered hung. */
    boolean isBusy(Node node);

    /** Returns whether the node's agent reports that the process is down. */
    boolean isDown(Node node);

    /**
     * Returns the endpoint that receives migrated keys: the import gate of the node's agent, or the node itself if
     * there is no gate.
     */
    Endpoint importEndpoint(Node node);

    /**
     * Returns whether the shard is changing its primary, or such a decision is pending. Its nodes receive no migration
     * commands then.
     */
    boolean isChangingPrimary(String shard);

    /**
     * Returns the final status of an operation without open work, or empty while nodes have yet to join or leave. May
     * send commands to those nodes.
     */
    Optional<OperationStatus> outcome(Operation operation);

    /** Returns why the new nodes of an operation cannot join, as one sentence; empty while they still may. */
    Optional<String> joinFailure(Operation operation);

    /** Returns why one of these nodes may not leave its shard now; empty if all may. */
    Optional<String> lastCopyRisk(List<Node> leaving);

    /** Adds a warning to the history, for an event that has no record of its own. */
    void warn(String shard, String code, String text);

    /**
     * Sends a command on behalf of a shard, which need not be in the slot map. The callback runs exactly once, unless
     * leadership is lost first.
     */
    void sendCommand(
            Node node, String shard, OutboundCommand command, long timeoutMillis, Consumer<CommandOutcome> callback);

    /** Proposes a record, unless a record with the same subject is pending. */
    boolean propose(SlotMapRecord record);

    /** Returns whether a record about the batch is pending. */
    boolean isProposing(long operation, int batch);

    /** Schedules another step of the migrator, after this delay at the latest. */
    void wakeUp(long afterMillis);
}
