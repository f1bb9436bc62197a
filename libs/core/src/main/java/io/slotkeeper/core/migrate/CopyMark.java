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
 * Where the target of a window was in its history when it had all keys. Each of its primaries begins a history of its own and remembers only the
 * one before, so each is asked: else two switchovers would look like a loss, and keys would come back that clients have deleted. The
 * log keeps it for the next leader.
 */
final class CopyMark {
    private final MigrationPort port;
    private final long operation;
    private final int window;
    private final SlotSet slots;
    /** Of the target at the handover; where the log does not say, when this leader first saw the window. */
    private final long firstEpoch;
    /** The same place in each history that holds it, the newest first. */
    private final Deque<HistoryPoint> places = new ArrayDeque<>();

    private long epoch;
    private int questions;
    /** The process of the present primary, once it has said that it holds the place. */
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

    /** Whether the next leader would know as much as this one, or nothing at all. If not, the record is proposed. */
    boolean keepInLog() {
        Optional<CopyEnd> outdated =
                recorded().filter(end -> !end.at(places.element()).equals(end));
        outdated.ifPresent(end -> port.propose(new CopyEndChanged(operation, window, places.element())));
        return outdated.isEmpty();
    }

    /** Whether the primary that the keys were copied to says that it neither imports nor owns some of the slots: it has deleted their keys. */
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

    /** Replaces all that was known. */
    void set(HistoryPoint place) {
        holder = Optional.empty();
        places.clear();
        places.push(place);
    }

    /** Empty when neither the log says it nor this leader has seen the copy end. */
    Optional<HistoryPoint> place() {
        return Optional.ofNullable(places.peek());
    }

    /** An answer may still change it. */
    boolean isAsking() {
        return questions > 0;
    }

    /** Carries the place over to the history that the target's primary writes now. */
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
            // Its history goes through the place all the same.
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
     * Two primaries name no former history: one that has read its append-only file, and one that had no backlog when its first replica came.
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
