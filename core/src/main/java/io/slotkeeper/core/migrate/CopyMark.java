package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Where the target of a window was in its history when it had all keys. Each of its primaries begins a history of its own and remembers only the
 * one before, so each is asked: else two switchovers would look like a loss, and keys would come back that clients have deleted.
 */
final class CopyMark {
    private final MigrationPort port;
    private final SlotSet slots;
    /** The same place in each history that holds it, the newest first. */
    private final Deque<HistoryPoint> places = new ArrayDeque<>();

    private long epoch;
    private int questions;

    CopyMark(MigrationPort port, SlotSet slots, Shard target) {
        this.port = port;
        this.slots = slots;
        this.epoch = target.epoch();
    }

    /** Replaces all that was known. */
    void set(HistoryPoint place) {
        places.clear();
        places.push(place);
    }

    /** Empty when this leader has not seen the copy end. */
    Optional<HistoryPoint> place() {
        return Optional.ofNullable(places.peek());
    }

    /** An answer may still change it. */
    boolean isAsking() {
        return questions > 0;
    }

    /** Asks the target's primary, if that is a new one. */
    void follow(Shard target) {
        if (target.epoch() == epoch || port.isChanging(target.id())) {
            return;
        }
        epoch = target.epoch();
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
        Order question = new SlotOrder.CountKeys(SlotSet.empty());
        port.order(target.primary(), target.id(), question, WindowRun.ORDER_MILLIS, result -> {
            questions--;
            HistoryFork.of(result.figures()).ifPresent(this::pass);
        });
    }

    private void pass(HistoryFork fork) {
        places.stream().flatMap(place -> fork.carry(place).stream()).findFirst().ifPresent(places::push);
    }
}
