package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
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
public final class PlanEstimator {
    /** The timeout of the scan. Slots that take longer stay unknown, because the operator is waiting for the reply. */
    public static final long TIMEOUT_MILLIS = 6000;

    private final MigrationPort port;

    public PlanEstimator(MigrationPort port) {
        this.port = port;
    }

    /**
     * The estimates for the migrations of a plan, in plan order.
     *
     * @param slotStats the key stats of the slots; empty if no node replied in time
     * @param memoryLeft the free memory of the target shard in bytes; empty if it has no limit or did not reply
     * @param obstacles anything else that would stop the operation, each with a full sentence
     */
    public record Estimates(
            List<Optional<ScanStats>> slotStats, List<OptionalLong> memoryLeft, List<MoveObstacle> obstacles) {
        public Estimates {
            slotStats = List.copyOf(slotStats);
            memoryLeft = List.copyOf(memoryLeft);
            obstacles = List.copyOf(obstacles);
        }
    }

    /**
     * Queries all source and target shards in parallel.
     *
     * @param callback receives the estimates exactly once, unless leadership is lost first
     */
    public void estimate(OperationPlan plan, MoveSettings settings, Consumer<Estimates> callback) {
        List<SlotMove> moves = plan.moves();
        List<String> shards = moves.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .distinct()
                .toList();
        List<Optional<ScanStats>> slotStats = new ArrayList<>(Collections.nCopies(moves.size(), Optional.empty()));
        Map<String, MigrationPort.Result> reports = new HashMap<>();
        int[] pendingReplies = {moves.size() + shards.size() + 1};
        Runnable onReply = () -> {
            if (--pendingReplies[0] == 0) {
                callback.accept(new Estimates(
                        slotStats,
                        moves.stream()
                                .map(move -> memoryLeft(reports.get(move.to())))
                                .toList(),
                        new DryRunChecks(port, settings, reports).obstacles(moves, slotStats)));
            }
        };
        for (int i = 0; i < moves.size(); i++) {
            int index = i;
            estimate(moves.get(i), settings.bigKeyBytes(), stats -> {
                slotStats.set(index, stats);
                onReply.run();
            });
        }
        shards.forEach(shard -> askPrimary(plan, shard, report -> {
            reports.put(shard, report);
            onReply.run();
        }));
        onReply.run();
    }

    /** Measures every slot of a shard; see {@link ShardMeasurement}. */
    public void measure(Shard shard, Consumer<ShardMeasurement> callback) {
        ShardMeasurement.start(port, shard, callback);
    }

    /** Queries the primary of a shard, or the future primary of a shard that the plan adds. */
    private void askPrimary(OperationPlan plan, String id, Consumer<MigrationPort.Result> callback) {
        port.state()
                .map()
                .shard(id)
                .or(() -> plan.added().filter(added -> added.id().equals(id)))
                .map(Shard::primary)
                .filter(port::isUp)
                .ifPresentOrElse(
                        primary -> port.sendCommand(
                                primary, id, new SlotCommand.CountKeys(SlotSet.empty()), TIMEOUT_MILLIS, callback),
                        () -> callback.accept(
                                new MigrationPort.Result(false, "it has no primary that responds", Map.of())));
    }

    /** Returns the free memory in a node's reply to {@link SlotCommand.CountKeys}. */
    static OptionalLong memoryLeft(MigrationPort.Result reply) {
        Long left = reply.stats().get(SlotCommand.CountKeys.MEMORY_LEFT);
        return left == null ? OptionalLong.empty() : OptionalLong.of(left);
    }

    private void estimate(SlotMove move, long bigKeyBytes, Consumer<Optional<ScanStats>> callback) {
        Shard source = port.state().map().shard(move.from()).orElseThrow();
        Optional<Node> node = nodeToScan(port, source);
        if (node.isEmpty()) {
            callback.accept(Optional.empty());
            return;
        }
        AgentCommand command = new SlotCommand.ScanSlots(move.slots(), bigKeyBytes);
        port.sendCommand(
                node.get(),
                source.id(),
                command,
                TIMEOUT_MILLIS,
                result ->
                        callback.accept(result.done() ? Optional.of(ScanStats.of(result.stats())) : Optional.empty()));
    }

    /**
     * Returns the node on which to scan a shard's keys. A synced replica is preferred, so that the scan does not delay
     * clients.
     */
    static Optional<Node> nodeToScan(MigrationPort port, Shard shard) {
        return shard.replicas().stream()
                .filter(replica -> port.follows(replica, shard.primary()))
                .findFirst()
                .or(() -> Optional.of(shard.primary()).filter(port::isUp));
    }
}
