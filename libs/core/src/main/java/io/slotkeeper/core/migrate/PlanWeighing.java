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

/**
 * Estimates the keys and memory in the slots of a plan, without migrating them. Each control loop has its own instance.
 */
public final class PlanWeighing {
    /** The timeout of the scan. Slots that take longer stay unknown, because the operator is waiting for the reply. */
    public static final long LASTS_MILLIS = 6000;

    private final MigrationPort port;

    public PlanWeighing(MigrationPort port) {
        this.port = port;
    }

    /**
     * The estimates for the migrations of a plan, in plan order.
     *
     * @param held the key stats of the slots; empty if no node replied in time
     * @param memoryLeft the free memory of the target shard in bytes; empty if it has no limit or did not reply
     * @param obstacles anything else that would stop the operation, each with a full sentence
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
     * Queries all source and target shards in parallel.
     *
     * @param mayBeAtomic whether server-side migration is enabled for servers that support it
     * @param then receives the estimates exactly once, unless leadership is lost first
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

    /** Queries the primary of a shard, or the future primary of a shard that the plan adds. */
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
                        () -> then.accept(new MigrationPort.Result(false, "it has no primary that responds", Map.of())));
    }

    /** Returns the free memory in a node's reply to {@link SlotOrder.CountKeys}. */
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

    /**
     * Returns the node on which to scan a shard's keys. A synced replica is preferred, so that the scan does not delay
     * clients.
     */
    static Optional<Node> idlest(MigrationPort port, Shard shard) {
        return shard.replicas().stream()
                .filter(replica -> port.follows(replica, shard.primary()))
                .findFirst()
                .or(() -> Optional.of(shard.primary()).filter(port::isUp));
    }
}
