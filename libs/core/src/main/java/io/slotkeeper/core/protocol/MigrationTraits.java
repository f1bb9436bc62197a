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
 * What a node reports about itself that can stop a slot migration. Agents of earlier releases report none of it.
 *
 * @param indexes names of its search indexes
 * @param indexesHidden it may have search indexes, but refuses to list them
 * @param otherDatabases it has keys in databases other than 0
 * @param refusedCommands those of {@link #SOURCE_COMMANDS} and {@link #TARGET_COMMANDS} that are known to be disabled or denied
 */
public record MigrationTraits(
        Set<String> indexes, boolean indexesHidden, boolean otherDatabases, Set<String> refusedCommands) {
    /** Deletes the source's leftover keys, after the slots have moved. */
    public static final String CLEANUP_COMMAND = "UNLINK";

    /** What a migration runs on the source. */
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

    /** What a migration runs on the target. */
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
    private static final String HIDDEN = "indexesHidden";
    private static final String DATABASES = "otherDatabases";

    public MigrationTraits {
        indexes = Collections.unmodifiableSet(new TreeSet<>(indexes));
        refusedCommands = Collections.unmodifiableSet(new TreeSet<>(refusedCommands));
    }

    /** As figures of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        Map<String, Long> figures = new TreeMap<>();
        indexes.forEach(name -> figures.put(INDEX + name, 1L));
        refusedCommands.forEach(name -> figures.put(REFUSED + name, 1L));
        figures.put(HIDDEN, indexesHidden ? 1L : 0L);
        figures.put(DATABASES, otherDatabases ? 1L : 0L);
        return figures;
    }

    /** Reads what {@link #toMap} wrote; empty if the figures do not contain it. */
    public static Optional<MigrationTraits> of(Map<String, Long> figures) {
        return Optional.ofNullable(figures.get(HIDDEN))
                .map(hidden -> new MigrationTraits(
                        names(figures, INDEX),
                        hidden == 1,
                        figures.getOrDefault(DATABASES, 0L) == 1,
                        names(figures, REFUSED)));
    }

    private static Set<String> names(Map<String, Long> figures, String prefix) {
        return figures.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.toSet());
    }
}
