package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Estimates the keys and memory in the slots of a plan, without migrating them. Each control loop has its own instance.
 */
public record PlanEstimator(MigrationPort port) {
    /** The timeout of the scan. Slots that take longer stay unknown, because the operator is waiting for the reply. */
    public static final long TIMEOUT_MILLIS = 6000;

    /**
     * Queries all source and target shards in parallel, and builds the result of a dry run.
     *
     * @param callback receives the result exactly once, unless leadership is lost first
     */
    public void estimate(OperationPlan plan, MoveSettings settings, Consumer<OperationResult.Planned> callback) {
        List<SlotMove> moves = plan.moves();
        List<String> shards = moves.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .distinct()
                .toList();
        List<Optional<ScanStats>> slotStats = new ArrayList<>(Collections.nCopies(moves.size(), Optional.empty()));
        Map<String, CommandOutcome> reports = new HashMap<>();
        int[] pendingReplies = {moves.size() + shards.size() + 1};
        Runnable onReply = () -> {
            if (--pendingReplies[0] == 0) {
                callback.accept(result(plan, settings, slotStats, reports));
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

    /** Predicts where the operation would pause or abort. The target's memory is checked separately, from the size estimates. */
    private OperationResult.Planned result(
            OperationPlan plan,
            MoveSettings settings,
            List<Optional<ScanStats>> slotStats,
            Map<String, CommandOutcome> reports) {
        Set<MoveObstacle> obstacles = new LinkedHashSet<>();
        List<OptionalLong> memoryLeft = new ArrayList<>();
        for (int i = 0; i < plan.moves().size(); i++) {
            SlotMove move = plan.moves().get(i);
            memoryLeft.add(memoryLeft(reports.get(move.to())));
            if (move.to().isEmpty()) {
                // A request that only estimates slot sizes has no target.
                continue;
            }
            Optional<MigrationTraits> source =
                    MigrationTraits.of(reports.get(move.from()).stats());
            Optional<MigrationTraits> target =
                    MigrationTraits.of(reports.get(move.to()).stats());
            new MoveChecks(port, move, source, target)
                    .all()
                    .forEach(found -> obstacles.add(prediction("pause", found.code(), found.shard(), found.text())));
            SlotSet big = slotStats.get(i).map(ScanStats::bigSlots).orElse(SlotSet.empty());
            if (!big.isEmpty() && settings.bigKeys() == BigKeyPolicy.ABORT) {
                String cause = "slots " + big + " of shard " + move.from() + " hold big keys";
                obstacles.add(prediction("abort", "BIG_KEY", move.from(), cause));
            }
            SlotSet open = ManualMigrations.toThirdShard(port, move);
            if (!open.isEmpty()) {
                String cause = ManualMigrations.reason(move, open);
                obstacles.add(prediction("wait", MoveProblem.MOVED_BY_HAND.name(), move.from(), cause));
            }
            ConfirmedMoves.refusal(port, move)
                    .ifPresent(cause -> obstacles.add(prediction("abort", ConfirmedMoves.AT_RISK, move.to(), cause)));
        }
        return new OperationResult.Planned(plan, slotStats, memoryLeft, List.copyOf(obstacles), Optional.empty());
    }

    private static MoveObstacle prediction(String verb, String code, String shard, String cause) {
        return new MoveObstacle(code, shard, "The operation would " + verb + " (" + code + "): " + cause + ".");
    }

    /** Queries the primary of a shard, or the future primary of a shard that the plan adds. */
    private void askPrimary(OperationPlan plan, String id, Consumer<CommandOutcome> callback) {
        port.state()
                .map()
                .shard(id)
                .or(() -> plan.added().filter(added -> added.id().equals(id)))
                .map(Shard::primary)
                .filter(port::isUp)
                .ifPresentOrElse(
                        primary -> port.sendCommand(
                                primary, id, new SlotCommand.CountKeys(SlotSet.empty()), TIMEOUT_MILLIS, callback),
                        () -> callback.accept(CommandOutcome.notSent("it has no primary that responds")));
    }

    /** Returns the free memory in a node's reply to {@link SlotCommand.CountKeys}. */
    static OptionalLong memoryLeft(CommandOutcome reply) {
        Long left = reply.stats().get(SlotCommand.CountKeys.MEMORY_LEFT);
        return left == null ? OptionalLong.empty() : OptionalLong.of(left);
    }

    private void estimate(SlotMove move, long bigKeyBytes, Consumer<Optional<ScanStats>> callback) {
        Shard source = port.shard(move.from());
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
