package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.BigKeyPolicy;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ScanFigures;
import io.slotkeeper.core.protocol.SlotOrder;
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
    private final boolean mayBeAtomic;
    private final Map<String, MigrationPort.Result> reports;

    /**
     * Creates the checks for one dry run.
     *
     * @param reports by shard, its primary's reply to {@link SlotOrder.CountKeys} without slots
     */
    DryRunChecks(
            MigrationPort port, MoveSettings settings, boolean mayBeAtomic, Map<String, MigrationPort.Result> reports) {
        this.port = port;
        this.settings = settings;
        this.mayBeAtomic = mayBeAtomic;
        this.reports = reports;
    }

    /**
     * Returns the predicted obstacles, without duplicates.
     *
     * @param held the key stats of each migration's slots
     */
    List<MoveObstacle> obstacles(List<SlotMove> moves, List<Optional<ScanFigures>> held) {
        return IntStream.range(0, moves.size())
                // A request that only estimates slot sizes has no target.
                .filter(i -> !moves.get(i).to().isEmpty())
                .boxed()
                .flatMap(i -> Stream.of(pauses(moves.get(i)), bigKeys(moves.get(i), held.get(i)), byHand(moves.get(i))))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private Stream<MoveObstacle> pauses(SlotMove move) {
        Optional<MigrationTraits> source = traits(move.from());
        Optional<MigrationTraits> target = traits(move.to());
        boolean atomic = mayBeAtomic
                && !settings.isThrottled()
                && MoveChecks.isAtomic(reports.get(move.from()))
                && MoveChecks.isAtomic(reports.get(move.to()));
        Stream<MoveObstacle> ofCopy = atomic
                ? Stream.empty()
                : Stream.concat(MoveChecks.ofCommands(move, source, target), MoveChecks.whileCopying(move, source));
        return Stream.concat(MoveChecks.ofIndexes(move, source, target), ofCopy)
                .map(found -> would("pause", found.code(), found.shard(), found.text()));
    }

    private Stream<MoveObstacle> bigKeys(SlotMove move, Optional<ScanFigures> held) {
        return held.stream()
                .map(ScanFigures::bigSlots)
                .filter(big -> !big.isEmpty() && settings.bigKeys() == BigKeyPolicy.ABORT)
                .map(big -> would(
                        "abort",
                        "BIG_KEY",
                        move.from(),
                        "slots " + big + " of shard " + move.from() + " hold big keys"));
    }

    private Stream<MoveObstacle> byHand(SlotMove move) {
        SlotSet open = ManualMoves.elsewhere(port, move);
        return open.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        would("wait", MoveProblem.MOVED_BY_HAND.name(), move.from(), ManualMoves.reason(move, open)));
    }

    private static MoveObstacle would(String verb, String code, String shard, String cause) {
        return new MoveObstacle(code, shard, "The operation would " + verb + " (" + code + "): " + cause + ".");
    }

    private Optional<MigrationTraits> traits(String shard) {
        return MigrationTraits.of(reports.get(shard).figures());
    }
}
