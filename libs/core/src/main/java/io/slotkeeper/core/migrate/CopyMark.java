package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.CopyEndChanged;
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
final class CopyMark {
    private final MigrationPort port;
    private final long operation;
    private final int window;
    private final SlotSet slots;
    /**
     * The target's shard epoch at the handover. If the log lacks it, the epoch when this leader first saw the batch.
     */
    private final long firstEpoch;
    /** The same position under each replication ID that contains it, newest first. */
    private final Deque<HistoryPoint> places = new ArrayDeque<>();

    private long epoch;
    private int questions;
    /** The run ID of the current primary, once it has confirmed that its history contains the position. */
    private Optional<String> holder = Optional.empty();

    CopyMark(MigrationPort port, long operation, MoveWindow window, Shard target) {
        this.port = port;
        this.operation = operation;
        this.window = window.number();
        this.slots = window.move().slots();
        this.firstEpoch = recorded().map(CopyEnd::epoch).orElse(target.epoch());
        this.epoch = firstEpoch;
        recorded().map(CopyEnd::place).ifPresent(places::push);
    }

    private Optional<CopyEnd> recorded() {
        return port.state().operations().copyEnd(operation, window);
    }

    /**
     * Proposes a record if the position in the log is outdated. Returns true if the log has the current position, or no
     * position at all.
     */
    boolean keepInLog() {
        Optional<CopyEnd> outdated =
                recorded().filter(end -> !end.at(places.element()).equals(end));
        outdated.ifPresent(end -> port.propose(new CopyEndChanged(operation, window, places.element())));
        return outdated.isEmpty();
    }

    /**
     * Returns whether the primary that received the keys neither imports nor owns some of the slots. In that case it
     * has deleted their keys.
     */
    boolean isGivenUpBy(Shard target) {
        if (target.epoch() != firstEpoch || recorded().isEmpty() || !port.servesAsPrimary(target.primary())) {
            return false;
        }
        return !port.openSlots(target.primary()).stream()
                .map(OpenSlotGroup::slots)
                .reduce(port.owned(target.primary()), SlotSet::union)
                .containsAll(slots);
    }

    boolean isLost() {
        return HistoryPoint.NOWHERE.equals(places.peek());
    }

    /** Replaces all known positions. */
    void set(HistoryPoint place) {
        holder = Optional.empty();
        places.clear();
        places.push(place);
    }

    /** Returns the newest position; empty if the log has none and this leader did not see the copy complete. */
    Optional<HistoryPoint> place() {
        return Optional.ofNullable(places.peek());
    }

    /** Returns whether a pending reply may still change the position. */
    boolean isAsking() {
        return questions > 0;
    }

    /** Carries the position over to the replication ID that the target's primary uses now. */
    void follow(Shard target) {
        if (port.isChanging(target.id()) || !port.isUp(target.primary())) {
            return;
        }
        if (target.epoch() != epoch) {
            epoch = target.epoch();
            elected(target);
        }
        if (port.servesAsPrimary(target.primary())) {
            port.data(target.primary()).ifPresent(this::pass);
        }
    }

    private void elected(Shard target) {
        holder = Optional.empty();
        if (port.mayTrimAtTakeover(target.primary())
                && !port.owned(target.primary()).containsAll(slots)) {
            // The takeover may have deleted keys, although the node's history still contains the position.
            set(HistoryPoint.NOWHERE);
        } else if (!places.isEmpty()) {
            ask(target);
        }
    }

    private void ask(Shard target) {
        questions++;
        String asked = port.runId(target.primary());
        Order question = new SlotOrder.CountKeys(SlotSet.empty());
        port.order(target.primary(), target.id(), question, WindowRun.ORDER_MILLIS, result -> {
            questions--;
            HistoryFork.of(result.figures()).flatMap(this::carry).ifPresent(place -> {
                places.push(place);
                holder = Optional.of(asked).filter(process -> epoch == target.epoch());
            });
        });
    }

    private Optional<HistoryPoint> carry(HistoryFork fork) {
        return places.stream().flatMap(place -> fork.carry(place).stream()).findFirst();
    }

    /**
     * Carries the position over to a primary that reports no previous replication ID. That happens if the primary has
     * loaded its AOF, or had no backlog when its first replica connected.
     */
    private void pass(DataReport data) {
        boolean holds = holder.equals(Optional.of(data.runId()))
                || data.lineage()
                        .filter(lineage -> places.stream().anyMatch(lineage::isPast))
                        .isPresent();
        if (holds) {
            HistoryPoint beginning = HistoryPoint.of(data.replicationId(), 0);
            if (places.stream().noneMatch(place -> place.history() == beginning.history())) {
                places.push(beginning);
            }
        }
    }
}
