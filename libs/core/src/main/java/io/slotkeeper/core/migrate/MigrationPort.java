package io.slotkeeper.core.migrate;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What the migrator needs of the leader that it works for. */
public interface MigrationPort {
    /** The replicated state. */
    ClusterState state();

    Moment now();

    /** A node answers its agent, and is a primary. */
    boolean servesAsPrimary(Node node);

    /** Why the slots must not change their owner yet, as one clause; empty if they may. */
    Optional<String> ownerChangeObstacle(SlotMove move, Shard from, Shard to);

    /** A shard's primary has started from its disk, and it is not known yet whether another node holds more. */
    boolean isUnproven(Shard shard);

    /** Whether somebody has begun to move any of its slots by hand, also if the nodes have lost their marks since. */
    boolean wasBegunByHand(SlotMove move);

    /** The slots that a node says it owns, by its newest report. */
    SlotSet owned(Node node);

    /** Whether a node's takeover may have deleted keys of slots that it did not own, whatever it had marked. */
    boolean mayTrimAtTakeover(Node node);

    /** The process of a node, by its newest report. */
    String runId(Node node);

    /** What a node's agent has told of the data of its present process. */
    Optional<DataReport> data(Node node);

    /** The config epoch that a node has, by its newest report. */
    long configEpoch(Node node);

    /** The slots that a node has marked as on their way, by its newest report. */
    List<OpenSlotGroup> openSlots(Node node);

    /** Some replica of a primary was heard within the last second or two. */
    boolean hasReplicaInTime(Node node);

    /** A node answers its agent. */
    boolean isUp(Node node);

    /** A node answers its agent, and replicates from a primary whose data it has. */
    boolean follows(Node replica, Node primary);

    /** A node does not answer its agent, which has no reason to think that it hangs. */
    boolean isBusy(Node node);

    /** A node's process has ended, by what its agent says. */
    boolean isGone(Node node);

    /** Where a node takes keys in: its agent's gate, or the node itself when it has none. */
    Endpoint importing(Node node);

    /** A shard is getting another primary, or a decision about that is under way: its nodes are left alone. */
    boolean isChanging(String shard);

    /** The final status of an operation without open work; empty while nodes have yet to join or leave. May send commands to them. */
    Optional<OperationStatus> outcome(Operation operation);

    /** Why the new nodes of an operation cannot join, one sentence; empty as long as they may. */
    Optional<String> joinFailure(Operation operation);

    /** Why one of these nodes may not leave its shard now; empty when all may. */
    Optional<String> lastCopy(List<Node> leaving);

    /** Warns people of something that no record says; it stands in the history. */
    void warn(String shard, String code, String text);

    /** Sends an order on behalf of a shard, which need not be in the map; the result comes exactly once unless the leadership is lost before. */
    void order(Node node, String shard, Order order, long timeoutMillis, Consumer<Result> then);

    /** Proposes a record, unless one about the same subject is under way. */
    boolean propose(SlotMapRecord record);

    /** Whether every coordinator of the group can read such records, as far as is known. */
    boolean isReadable(RecordType type);

    /** Whether a record about a window is under way. */
    boolean isProposing(long operation, int window);

    /** The migrator wants to be attended to again after this time at the latest. */
    void wakeUp(long afterMillis);

    /**
     * What became of an order.
     *
     * @param done its end is reached
     * @param text what went wrong, empty when done
     * @param figures what the agent reports, see {@link io.slotkeeper.core.protocol.MoveFigures}; empty when it gave no answer
     */
    record Result(boolean done, String text, Map<String, Long> figures) {}
}
