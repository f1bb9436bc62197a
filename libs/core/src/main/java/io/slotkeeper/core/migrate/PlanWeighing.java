package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ScanFigures;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
     * @param obstacles what else would stop the operation, each with a whole sentence
     */
    public record Weights(
            List<Optional<ScanFigures>> held, List<OptionalLong> memoryLeft, List<MoveObstacle> obstacles) {
        public Weights {
            held = List.copyOf(held);
            memoryLeft = List.copyOf(memoryLeft);
            obstacles = List.copyOf(obstacles);
        }
    }

    /**
     * Asks all shards that would give slots away, and all that would take them, at once.
     *
     * @param mayBeAtomic servers that can move slots by themselves would do so
     * @param then hears, exactly once unless the leadership is lost before, what was found out
     */
    public void weigh(OperationPlan plan, MoveSettings settings, boolean mayBeAtomic, Consumer<Weights> then) {
        List<SlotMove> moves = plan.moves();
        List<String> shards = moves.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .distinct()
                .toList();
        List<Optional<ScanFigures>> held = new ArrayList<>(Collections.nCopies(moves.size(), Optional.empty()));
        Map<String, MigrationPort.Result> reports = new HashMap<>();
        int[] missing = {moves.size() + shards.size() + 1};
        Runnable answered = () -> {
            if (--missing[0] == 0) {
                then.accept(new Weights(
                        held,
                        moves.stream()
                                .map(move -> memoryLeft(reports.get(move.to())))
                                .toList(),
                        new DryRunChecks(port, settings, mayBeAtomic, reports).obstacles(moves, held)));
            }
        };
        for (int i = 0; i < moves.size(); i++) {
            int index = i;
            weigh(moves.get(i), settings.bigKeyBytes(), figures -> {
                held.set(index, figures);
                answered.run();
            });
        }
        shards.forEach(shard -> askPrimary(plan, shard, report -> {
            reports.put(shard, report);
            answered.run();
        }));
        answered.run();
    }

    /** Also the future primary of a shard that the plan adds. */
    private void askPrimary(OperationPlan plan, String id, Consumer<MigrationPort.Result> then) {
        port.state()
                .map()
                .shard(id)
                .or(() -> plan.added().filter(added -> added.id().equals(id)))
                .map(Shard::primary)
                .filter(port::isUp)
                .ifPresentOrElse(
                        primary ->
                                port.order(primary, id, new SlotOrder.CountKeys(SlotSet.empty()), LASTS_MILLIS, then),
                        () -> then.accept(new MigrationPort.Result(false, "it has no primary that answers", Map.of())));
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
