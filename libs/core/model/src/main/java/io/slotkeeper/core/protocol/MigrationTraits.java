package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The properties of a node that can block a slot migration. Agents of earlier releases do not report them.
 *
 * @param indexes the names of the node's search indexes
 * @param indexesHidden the node may have search indexes, but refuses to list them
 * @param otherDatabases the node has keys in databases other than 0
 * @param refusedCommands the commands in {@link #SOURCE_COMMANDS} and {@link #TARGET_COMMANDS} that are known to be
 *     disabled or denied
 * @param persistence empty if the agent does not report it
 */
public record MigrationTraits(
        Set<String> indexes,
        boolean indexesHidden,
        boolean otherDatabases,
        Set<String> refusedCommands,
        Optional<Persistence> persistence) {
    /** The command that deletes the source's leftover keys after the slots have moved. */
    public static final String CLEANUP_COMMAND = "UNLINK";

    /** The commands that a migration runs on the source. */
    public static final List<String> SOURCE_COMMANDS = List.of(
            "CLIENT PAUSE",
            "CLIENT UNPAUSE",
            "CLUSTER COUNTKEYSINSLOT",
            "CLUSTER DELSLOTS",
            "CLUSTER GETKEYSINSLOT",
            "CLUSTER SETSLOT",
            "DUMP",
            "PSYNC",
            "PTTL",
            CLEANUP_COMMAND);

    /** The commands that a migration runs on the target. */
    public static final List<String> TARGET_COMMANDS = List.of(
            "CLIENT PAUSE",
            "CLIENT UNPAUSE",
            "CLUSTER ADDSLOTS",
            "CLUSTER BUMPEPOCH",
            "CLUSTER COUNTKEYSINSLOT",
            "CLUSTER DELSLOTS",
            "CLUSTER SETSLOT",
            "EXEC",
            "MULTI",
            "RESTORE-ASKING");

    private static final String INDEX = "index ";
    private static final String REFUSED = "refused ";
    private static final String PERSISTENCE = "persistence ";
    private static final String HIDDEN = "indexesHidden";
    private static final String DATABASES = "otherDatabases";

    public MigrationTraits {
        indexes = Collections.unmodifiableSet(new TreeSet<>(indexes));
        refusedCommands = Collections.unmodifiableSet(new TreeSet<>(refusedCommands));
    }

    /** Returns these properties as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        Map<String, Long> stats = new TreeMap<>();
        indexes.forEach(name -> stats.put(INDEX + name, 1L));
        refusedCommands.forEach(name -> stats.put(REFUSED + name, 1L));
        persistence.ifPresent(kind -> stats.put(PERSISTENCE + kind, 1L));
        stats.put(HIDDEN, indexesHidden ? 1L : 0L);
        stats.put(DATABASES, otherDatabases ? 1L : 0L);
        return stats;
    }

    /** Reads the output of {@link #toMap}; empty if the stats do not contain it. */
    public static Optional<MigrationTraits> of(Map<String, Long> stats) {
        return Optional.ofNullable(stats.get(HIDDEN))
                .map(hidden -> new MigrationTraits(
                        names(stats, INDEX),
                        hidden == 1,
                        stats.getOrDefault(DATABASES, 0L) == 1,
                        names(stats, REFUSED),
                        names(stats, PERSISTENCE).stream()
                                .map(Persistence::valueOf)
                                .findFirst()));
    }

    private static Set<String> names(Map<String, Long> stats, String prefix) {
        return stats.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.toSet());
    }
}
