package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Predicts where an operation would pause or abort. The target's memory is checked separately, from the plan's size
 * estimates.
 */
final class DryRunChecks {
    private final MigrationPort port;
    private final MoveSettings settings;
    private final Map<String, MigrationPort.Result> reports;

    /**
     * Creates the checks for one dry run.
     *
     * @param reports by shard, its primary's reply to {@link SlotCommand.CountKeys} without slots
     */
    DryRunChecks(MigrationPort port, MoveSettings settings, Map<String, MigrationPort.Result> reports) {
        this.port = port;
        this.settings = settings;
        this.reports = reports;
    }

    /**
     * Returns the predicted obstacles, without duplicates.
     *
     * @param slotStats the key stats of each migration's slots
     */
    List<MoveObstacle> obstacles(List<SlotMove> moves, List<Optional<ScanStats>> slotStats) {
        return IntStream.range(0, moves.size())
                // A request that only estimates slot sizes has no target.
                .filter(i -> !moves.get(i).to().isEmpty())
                .boxed()
                .flatMap(i -> Stream.of(
                        pauses(moves.get(i)),
                        bigKeys(moves.get(i), slotStats.get(i)),
                        manualMigrations(moves.get(i)),
                        confirmedWrites(moves.get(i))))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private Stream<MoveObstacle> pauses(SlotMove move) {
        Optional<MigrationTraits> source = traits(move.from());
        Optional<MigrationTraits> target = traits(move.to());
        return Stream.of(
                        MoveChecks.indexObstacles(move, source, target),
                        MoveChecks.commandObstacles(move, source, target),
                        MoveChecks.durabilityObstacles(port, move, source, target),
                        MoveChecks.copyObstacles(move, source))
                .flatMap(Function.identity())
                .map(found -> prediction("pause", found.code(), found.shard(), found.text()));
    }

    private Stream<MoveObstacle> bigKeys(SlotMove move, Optional<ScanStats> slotStats) {
        return slotStats.stream()
                .map(ScanStats::bigSlots)
                .filter(big -> !big.isEmpty() && settings.bigKeys() == BigKeyPolicy.ABORT)
                .map(big -> prediction(
                        "abort",
                        "BIG_KEY",
                        move.from(),
                        "slots " + big + " of shard " + move.from() + " hold big keys"));
    }

    private Stream<MoveObstacle> manualMigrations(SlotMove move) {
        SlotSet open = ManualMigrations.toThirdShard(port, move);
        return open.isEmpty()
                ? Stream.empty()
                : Stream.of(prediction(
                        "wait", MoveProblem.MOVED_BY_HAND.name(), move.from(), ManualMigrations.reason(move, open)));
    }

    private Stream<MoveObstacle> confirmedWrites(SlotMove move) {
        return ConfirmedMoves.refusal(port, move).stream()
                .map(cause -> prediction("abort", ConfirmedMoves.AT_RISK, move.to(), cause));
    }

    private static MoveObstacle prediction(String verb, String code, String shard, String cause) {
        return new MoveObstacle(code, shard, "The operation would " + verb + " (" + code + "): " + cause + ".");
    }

    private Optional<MigrationTraits> traits(String shard) {
        return MigrationTraits.of(reports.get(shard).stats());
    }
}
