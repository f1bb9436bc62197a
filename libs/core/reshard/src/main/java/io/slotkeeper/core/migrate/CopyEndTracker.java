package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.BatchRecord.CopyEndChanged;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Tracks the replication position at which the target of a slot batch had received all keys. The position is stored in
 * the log for the next leader.
 *
 * <p>Each new primary of the target starts a new replication ID and remembers only the previous one, so this class
 * carries the position over to every new primary. Otherwise two switchovers would look like data loss, and keys that
 * clients have deleted would be restored.
 */
final class CopyEndTracker {
    private final MigrationPort port;
    private final long operation;
    private final int batch;
    private final SlotSet slots;

    /**
     * The target's shard epoch at the handover. If the log lacks it, the epoch when this leader first saw the batch.
     */
    private final long firstEpoch;

    /** The same position under each replication ID that contains it, newest first. */
    private final Deque<ReplicationPosition> positions = new ArrayDeque<>();

    private long epoch;
    private int pendingQueries;

    /** The run ID of the current primary, once it has confirmed that its history contains the position. */
    private Optional<String> confirmedRunId = Optional.empty();

    CopyEndTracker(MigrationPort port, long operation, SlotBatch batch, Shard target) {
        this.port = port;
        this.operation = operation;
        this.batch = batch.number();
        this.slots = batch.move().slots();
        this.firstEpoch = recorded().map(CopyEnd::epoch).orElse(target.epoch());
        this.epoch = firstEpoch;
        recorded().map(CopyEnd::position).ifPresent(positions::push);
    }

    private Optional<CopyEnd> recorded() {
        return port.state().operations().copyEnd(operation, batch);
    }

    /**
     * Proposes a record if the position in the log is outdated. Returns true if the log has the current position, or no
     * position at all.
     */
    boolean syncToLog() {
        Optional<CopyEnd> outdated =
                recorded().filter(end -> !end.withPosition(positions.element()).equals(end));
        outdated.ifPresent(end -> port.propose(new CopyEndChanged(operation, batch, positions.element())));
        return outdated.isEmpty();
    }

    /**
     * Returns whether the primary that received the keys neither imports nor owns some of the slots. In that case it
     * has deleted their keys.
     */
    boolean wasDroppedBy(Shard target) {
        if (target.epoch() != firstEpoch || recorded().isEmpty() || !port.servesAsPrimary(target.primary())) {
            return false;
        }
        return !port.openSlots(target.primary()).stream()
                .map(OpenSlotGroup::slots)
                .reduce(port.ownedSlots(target.primary()), SlotSet::union)
                .containsAll(slots);
    }

    boolean isLost() {
        return ReplicationPosition.NOWHERE.equals(positions.peek());
    }

    /** Replaces all known positions. */
    void set(ReplicationPosition position) {
        confirmedRunId = Optional.empty();
        positions.clear();
        positions.push(position);
    }

    /** Returns the newest position; empty if the log has none and this leader did not see the copy complete. */
    Optional<ReplicationPosition> position() {
        return Optional.ofNullable(positions.peek());
    }

    /** Returns whether a pending reply may still change the position. */
    boolean hasPendingQuery() {
        return pendingQueries > 0;
    }

    /** Carries the position over to the replication ID that the target's primary uses now. */
    void update(Shard target) {
        if (port.isChangingPrimary(target.id()) || !port.isUp(target.primary())) {
            return;
        }
        if (target.epoch() != epoch) {
            epoch = target.epoch();
            onNewPrimary(target);
        }
        if (port.servesAsPrimary(target.primary())) {
            port.data(target.primary()).ifPresent(this::carryOverFromReport);
        }
    }

    private void onNewPrimary(Shard target) {
        confirmedRunId = Optional.empty();
        if (port.mayTrimAtTakeover(target.primary())
                && !port.ownedSlots(target.primary()).containsAll(slots)) {
            // The takeover may have deleted keys, although the node's history still contains the position.
            set(ReplicationPosition.NOWHERE);
        } else if (!positions.isEmpty()) {
            queryHistory(target);
        }
    }

    private void queryHistory(Shard target) {
        pendingQueries++;
        String queriedRunId = port.runId(target.primary());
        AgentCommand query = new SlotCommand.CountKeys(SlotSet.empty());
        port.sendCommand(target.primary(), target.id(), query, MigrationEngine.COMMAND_TIMEOUT_MILLIS, result -> {
            pendingQueries--;
            HistoryFork.of(result.stats()).flatMap(this::carryOver).ifPresent(position -> {
                positions.push(position);
                confirmedRunId = Optional.of(queriedRunId).filter(process -> epoch == target.epoch());
            });
        });
    }

    private Optional<ReplicationPosition> carryOver(HistoryFork fork) {
        return positions.stream()
                .flatMap(position -> fork.translate(position).stream())
                .findFirst();
    }

    /**
     * Carries the position over to a primary that reports no previous replication ID. That happens if the primary has
     * loaded its AOF, or had no backlog when its first replica connected.
     */
    private void carryOverFromReport(DataReport data) {
        boolean containsPosition = confirmedRunId.equals(Optional.of(data.runId()))
                || data.history()
                        .filter(history -> positions.stream().anyMatch(position -> position.isBeforeMarkerIn(history)))
                        .isPresent();
        if (containsPosition) {
            ReplicationPosition beginning = ReplicationPosition.of(data.replicationId(), 0);
            if (positions.stream().noneMatch(position -> position.idPrefix() == beginning.idPrefix())) {
                positions.push(beginning);
            }
        }
    }
}
