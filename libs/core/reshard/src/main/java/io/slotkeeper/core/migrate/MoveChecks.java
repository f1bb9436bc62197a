package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.core.protocol.SlotCommand.CopySlots.Evictions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds obstacles to a slot migration in the reports of its two primaries. Dry runs and real migrations share these
 * rules.
 */
final class MoveChecks {
    private static final int MAX_NAMES = 20;

    private MoveChecks() {}

    /**
     * Checks that the target has the source's search indexes. This applies to every engine. A node's traits are empty
     * if its agent does not report them.
     */
    static Stream<MoveObstacle> indexObstacles(
            SlotMove move, Optional<MigrationTraits> source, Optional<MigrationTraits> target) {
        return source.flatMap(from -> target.flatMap(to -> indexes(move, from, to))).stream();
    }

    /**
     * Checks that both nodes allow the commands of a bulk transfer. A command that is refused after the handover is
     * committed would leave the slots unserved.
     */
    static Stream<MoveObstacle> commandObstacles(
            SlotMove move, Optional<MigrationTraits> source, Optional<MigrationTraits> target) {
        List<String> sourceCommands = MigrationTraits.SOURCE_COMMANDS.stream()
                .filter(command -> !command.equals(MigrationTraits.CLEANUP_COMMAND))
                .toList();
        return Stream.concat(
                refused(MoveProblem.SOURCE_REFUSES, move.from(), source, sourceCommands).stream(),
                refused(MoveProblem.TARGET_REFUSES, move.to(), target, MigrationTraits.TARGET_COMMANDS).stream());
    }

    /** Checks that the keys are as durable on the target as on the source, unless the source is a cache. */
    static Stream<MoveObstacle> durabilityObstacles(
            MigrationPort port, SlotMove move, Optional<MigrationTraits> source, Optional<MigrationTraits> target) {
        Optional<Persistence> from = source.flatMap(MigrationTraits::persistence);
        Optional<Persistence> to = target.flatMap(MigrationTraits::persistence);
        if (port.isCache(move.from())
                || from.isEmpty()
                || to.isEmpty()
                || to.get().compareTo(from.get()) >= 0) {
            return Stream.empty();
        }
        String text = "has " + to.get().description() + ", but shard " + move.from() + " has "
                + from.get().description();
        return obstacle(MoveProblem.TARGET_LESS_DURABLE, move.to(), text).stream();
    }

    /** Returns which nodes may evict keys. A target could evict the source's keys too, so both must be caches. */
    static Optional<Evictions> allowedEvictions(MigrationPort port, SlotMove move) {
        return Optional.of(port.isCache(move.to()) ? Evictions.SOURCE_AND_TARGET : Evictions.SOURCE)
                .filter(allowed -> port.isCache(move.from()));
    }

    /** Returns the obstacles that the agents would hit while they copy keys or delete leftover keys. */
    static Stream<MoveObstacle> copyObstacles(SlotMove move, Optional<MigrationTraits> source) {
        Optional<MoveObstacle> databases = source.filter(MigrationTraits::otherDatabases)
                .flatMap(traits -> obstacle(
                        MoveProblem.OTHER_DATABASES,
                        move.from(),
                        "has keys in databases other than 0, and only database 0 can be migrated"));
        Optional<MoveObstacle> cleanup =
                refused(MoveProblem.SOURCE_REFUSES, move.from(), source, List.of(MigrationTraits.CLEANUP_COMMAND));
        return Stream.concat(databases.stream(), cleanup.stream());
    }

    private static Optional<MoveObstacle> refused(
            MoveProblem problem, String shard, Optional<MigrationTraits> traits, List<String> needed) {
        return traits.map(known -> needed.stream()
                        .filter(known.refusedCommands()::contains)
                        .toList())
                .filter(commands -> !commands.isEmpty())
                .flatMap(commands ->
                        obstacle(problem, shard, "has renamed, disabled or denied " + String.join(", ", commands)));
    }

    private static Optional<MoveObstacle> indexes(SlotMove move, MigrationTraits source, MigrationTraits target) {
        String hidden = "refuses FT._LIST, so its search indexes cannot be compared";
        if (source.indexesHidden()) {
            return obstacle(MoveProblem.SOURCE_REFUSES, move.from(), hidden);
        }
        List<String> missing = source.indexes().stream()
                .filter(name -> !target.indexes().contains(name))
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (target.indexesHidden()) {
            return obstacle(MoveProblem.TARGET_REFUSES, move.to(), hidden);
        }
        String names = missing.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (missing.size() > MAX_NAMES ? " and " + (missing.size() - MAX_NAMES) + " more" : "");
        return obstacle(
                MoveProblem.INDEXES_MISSING, move.to(), "lacks search indexes of shard " + move.from() + ": " + names);
    }

    private static Optional<MoveObstacle> obstacle(MoveProblem problem, String shard, String predicate) {
        return Optional.of(new MoveObstacle(problem.name(), shard, "shard " + shard + " " + predicate));
    }
}
