package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.core.protocol.SlotCommand.CopySlots.Evictions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds obstacles to a slot migration in the reports of its two primaries. Dry runs and real migrations share these
 * rules.
 *
 * @param source the source's traits; empty, like the target's, if its agent has not reported them
 */
record MoveChecks(
        MigrationPort port, SlotMove move, Optional<MigrationTraits> source, Optional<MigrationTraits> target) {
    private static final int MAX_NAMES = 20;

    /** Checks that the target has the source's search indexes. This applies to every engine. */
    Stream<MoveObstacle> ofKeyByKey() {
        return source.flatMap(from -> target.flatMap(to -> indexes(move, from, to))).stream();
    }

    /**
     * Also checks that both nodes allow the commands of a bulk transfer. A command that is refused after the handover is
     * committed would leave the slots unserved.
     */
    Stream<MoveObstacle> ofBulkTransfer() {
        List<String> sourceCommands = MigrationTraits.SOURCE_COMMANDS.stream()
                .filter(command -> !command.equals(MigrationTraits.CLEANUP_COMMAND))
                .toList();
        Stream<Optional<MoveObstacle>> found = Stream.of(
                refused(MoveProblem.SOURCE_REFUSES, move.from(), source, sourceCommands),
                refused(MoveProblem.TARGET_REFUSES, move.to(), target, MigrationTraits.TARGET_COMMANDS),
                durability());
        return Stream.concat(ofKeyByKey(), found.flatMap(Optional::stream));
    }

    /** Also returns the obstacles that the agents would hit while they copy keys or delete leftover keys. */
    Stream<MoveObstacle> all() {
        String text = "has keys in databases other than 0, and only database 0 can be migrated";
        Optional<MoveObstacle> databases = source.filter(MigrationTraits::otherDatabases)
                .flatMap(_ -> obstacle(MoveProblem.OTHER_DATABASES, move.from(), text));
        Optional<MoveObstacle> cleanup =
                refused(MoveProblem.SOURCE_REFUSES, move.from(), source, List.of(MigrationTraits.CLEANUP_COMMAND));
        return Stream.concat(ofBulkTransfer(), Stream.concat(databases.stream(), cleanup.stream()));
    }

    /** Checks that the keys are as durable on the target as on the source, unless the source is a cache. */
    private Optional<MoveObstacle> durability() {
        Optional<Persistence> from = source.flatMap(MigrationTraits::persistence);
        Optional<Persistence> to = target.flatMap(MigrationTraits::persistence);
        if (port.isCache(move.from())
                || from.isEmpty()
                || to.isEmpty()
                || to.get().compareTo(from.get()) >= 0) {
            return Optional.empty();
        }
        String text = "has " + to.get().description() + ", but shard " + move.from() + " has "
                + from.get().description();
        return obstacle(MoveProblem.TARGET_LESS_DURABLE, move.to(), text);
    }

    /** Returns which nodes may evict keys. A target could evict the source's keys too, so both must be caches. */
    static Optional<Evictions> allowedEvictions(MigrationPort port, SlotMove move) {
        return Optional.of(port.isCache(move.to()) ? Evictions.SOURCE_AND_TARGET : Evictions.SOURCE)
                .filter(allowed -> port.isCache(move.from()));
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
        String names = Names.firstFew(missing, MAX_NAMES);
        return obstacle(
                MoveProblem.INDEXES_MISSING, move.to(), "lacks search indexes of shard " + move.from() + ": " + names);
    }

    private static Optional<MoveObstacle> obstacle(MoveProblem problem, String shard, String predicate) {
        return Optional.of(new MoveObstacle(problem.name(), shard, "shard " + shard + " " + predicate));
    }
}
