package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ScanFigures;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Finds out what the slots of a plan hold, before anybody moves them. Belongs to one control loop. */
public final class PlanWeighing {
    /** Slots that take longer to weigh stay unknown: somebody waits for the answer. */
    public static final long LASTS_MILLIS = 6000;

    private final MigrationPort port;

    public PlanWeighing(MigrationPort port) {
        this.port = port;
    }

    /**
     * What was found out about the moves of a plan, in their order.
     *
     * @param held what the slots hold; empty where nobody said so in time
     * @param memoryLeft bytes that the shard can take in to which they would move; empty where it has no limit, or nobody said so
     */
    public record Weights(List<Optional<ScanFigures>> held, List<OptionalLong> memoryLeft) {
        public Weights {
            held = List.copyOf(held);
            memoryLeft = List.copyOf(memoryLeft);
        }
    }

    /**
     * Asks all shards that would give slots away, and all that would take them, at once.
     *
     * @param bigKeyBytes a key that takes more memory is big
     * @param then hears, exactly once unless the leadership is lost before, what was found out
     */
    public void weigh(List<SlotMove> moves, long bigKeyBytes, Consumer<Weights> then) {
        List<Optional<ScanFigures>> held = new ArrayList<>(Collections.nCopies(moves.size(), Optional.empty()));
        List<OptionalLong> memoryLeft = new ArrayList<>(Collections.nCopies(moves.size(), OptionalLong.empty()));
        if (moves.isEmpty()) {
            then.accept(new Weights(held, memoryLeft));
            return;
        }
        int[] missing = {2 * moves.size()};
        Runnable answered = () -> {
            if (--missing[0] == 0) {
                then.accept(new Weights(held, memoryLeft));
            }
        };
        for (int i = 0; i < moves.size(); i++) {
            int index = i;
            weigh(moves.get(i), bigKeyBytes, figures -> {
                held.set(index, figures);
                answered.run();
            });
            askForMemory(moves.get(i), left -> {
                memoryLeft.set(index, left);
                answered.run();
            });
        }
    }

    /** A shard that is yet to be formed has all of its memory. */
    private void askForMemory(SlotMove move, Consumer<OptionalLong> then) {
        Optional<Shard> target = port.state().map().shard(move.to()).filter(shard -> port.isUp(shard.primary()));
        if (target.isEmpty()) {
            then.accept(OptionalLong.empty());
            return;
        }
        Order order = new SlotOrder.CountKeys(SlotSet.empty());
        port.order(
                target.get().primary(),
                target.get().id(),
                order,
                LASTS_MILLIS,
                result -> then.accept(memoryLeft(result)));
    }

    /** What a node said that counted keys. */
    static OptionalLong memoryLeft(MigrationPort.Result counted) {
        Long left = counted.figures().get(SlotOrder.CountKeys.MEMORY_LEFT);
        return left == null ? OptionalLong.empty() : OptionalLong.of(left);
    }

    private void weigh(SlotMove move, long bigKeyBytes, Consumer<Optional<ScanFigures>> then) {
        Shard source = port.state().map().shard(move.from()).orElseThrow();
        Optional<Node> node = idlest(port, source);
        if (node.isEmpty()) {
            then.accept(Optional.empty());
            return;
        }
        Order order = new SlotOrder.ScanSlots(move.slots(), bigKeyBytes);
        port.order(
                node.get(),
                source.id(),
                order,
                LASTS_MILLIS,
                result ->
                        then.accept(result.done() ? Optional.of(ScanFigures.of(result.figures())) : Optional.empty()));
    }

    /** Who is asked about a shard's keys: a replica that has them all when there is one, so that clients do not wait for it. */
    static Optional<Node> idlest(MigrationPort port, Shard shard) {
        return shard.replicas().stream()
                .filter(replica -> port.follows(replica, shard.primary()))
                .findFirst()
                .or(() -> Optional.of(shard.primary()).filter(port::isUp));
    }
}
