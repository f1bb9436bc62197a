package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.KeyPattern;
import io.slotkeeper.transfer.node.KeyText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Selects the databases and keys of the source to import, and maps them to the target. In a group, every key keeps its
 * name and its database. A cluster has only one database, so the keys of all imported databases but one need a prefix,
 * as in {@code 3=app3:}.
 */
public final class Databases {
    private static final byte[] NONE = {};

    private final Map<Integer, byte[]> prefixes = new TreeMap<>();
    private final boolean explicit;
    private final boolean keepsNumbers;
    private final Optional<String> pattern;
    private final Predicate<byte[]> matcher;

    private Databases(boolean explicit, boolean keepsNumbers, Optional<String> pattern) {
        this.keepsNumbers = keepsNumbers;
        this.explicit = explicit;
        this.pattern = pattern;
        this.matcher = pattern.<Predicate<byte[]>>map(glob -> new KeyPattern(glob)::matches)
                .orElse(name -> true);
    }

    /**
     * Parses the rules for a cluster: {@code NUMBER} or {@code NUMBER=PREFIX}. Without rules, database 0 is imported.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message explains why
     */
    public static Databases parse(List<String> rules) {
        Databases databases = new Databases(!rules.isEmpty(), false, Optional.empty());
        for (String rule : rules.isEmpty() ? List.of("0") : rules) {
            String[] parts = rule.strip().split("=", 2);
            int number = number(rule);
            byte[] prefix = parts.length == 1 ? NONE : parts[1].getBytes(StandardCharsets.UTF_8);
            if (databases.prefixes.values().stream().anyMatch(other -> Arrays.equals(other, prefix))) {
                throw new IllegalArgumentException("keys of two databases would get the same names: give database "
                        + parts[0] + " its own prefix, as in " + parts[0] + "=db" + parts[0] + ":");
            }
            databases.prefixes.put(number, prefix);
        }
        return databases;
    }

    /**
     * Parses the rules for a group, which are database numbers. Without rules, all databases are imported.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message explains why
     */
    public static Databases forGroup(List<String> rules) {
        Databases databases = new Databases(!rules.isEmpty(), true, Optional.empty());
        for (String rule : rules) {
            databases.prefixes.put(number(rule), NONE);
            if (rule.contains("=")) {
                throw new IllegalArgumentException(
                        "a group keeps each database under its number, so '" + rule + "' needs no prefix");
            }
        }
        return databases;
    }

    /**
     * Returns the database that a rule names.
     *
     * @throws IllegalArgumentException if it names none
     */
    public static int number(String rule) {
        String number = rule.strip().split("=", 2)[0];
        if (!number.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException("'" + rule + "' is not a database: use a number such as 3, or 3=PREFIX");
        }
        return Integer.parseInt(number);
    }

    /** Returns a copy that selects only keys whose names in the source match a glob pattern. */
    public Databases matching(String glob) {
        Databases narrowed = new Databases(explicit, keepsNumbers, Optional.of(glob));
        narrowed.prefixes.putAll(prefixes);
        return narrowed;
    }

    Optional<String> pattern() {
        return pattern;
    }

    /**
     * Returns whether a key is imported. A marker key in the source is skipped: it belongs to an import into the
     * source, and would overwrite this import's marker.
     */
    boolean selects(SourceKey key) {
        return matcher.test(key.name()) && !ImportMarker.is(targetDatabase(key.database()), key.name());
    }

    /** Returns whether all databases are imported, so that only the source knows their numbers. */
    boolean isAll() {
        return keepsNumbers && !explicit;
    }

    /** Returns the databases that are imported by number; empty if {@link #isAll}. */
    Set<Integer> numbers() {
        return prefixes.keySet();
    }

    boolean isImported(int database) {
        return isAll() || prefixes.containsKey(database);
    }

    /** Returns the database of the target that receives the keys of a source database. */
    int targetDatabase(int database) {
        return keepsNumbers ? database : 0;
    }

    /**
     * Like {@link #isImported}, for a database that has keys.
     *
     * @throws IOException if the target is a cluster, the database is not 0, and the operator has not chosen any databases
     */
    boolean includes(int database) throws IOException {
        boolean included = isImported(database);
        if (!included && !explicit) {
            throw new IOException("the source has keys in database " + database
                    + ", but a cluster has only one database. Choose what to import: --database 0 for database 0 only, or --database 0"
                    + " --database " + database + "=PREFIX for both");
        }
        return included;
    }

    /**
     * Returns the name that a key gets in the cluster.
     *
     * @throws IOException if a key of another database may get the same name
     */
    byte[] targetName(SourceKey key) throws IOException {
        byte[] name = prefixed(key);
        if (!canName(key)) {
            throw new IOException("the key '" + KeyText.of(key.name()) + "' of database " + key.database()
                    + " would get a name that is reserved for keys of database " + databaseOf(name)
                    + ": choose another prefix");
        }
        return name;
    }

    /** Returns whether {@link #targetName} would succeed for this key. */
    boolean canName(SourceKey key) {
        return keepsNumbers || prefixes.size() == 1 || databaseOf(prefixed(key)) == key.database();
    }

    private byte[] prefixed(SourceKey key) {
        byte[] prefix = keepsNumbers ? NONE : prefixes.get(key.database());
        if (prefix.length == 0) {
            return key.name();
        }
        byte[] name = Arrays.copyOf(prefix, prefix.length + key.name().length);
        System.arraycopy(key.name(), 0, name, prefix.length, key.name().length);
        return name;
    }

    /** Returns the source key that gets this name in a database of the target, or empty if no source key can get it. */
    Optional<SourceKey> sourceKey(int targetDatabase, byte[] name) {
        if (keepsNumbers) {
            return Optional.of(new SourceKey(targetDatabase, name)).filter(key -> isImported(targetDatabase));
        }
        int database = databaseOf(name);
        return database < 0
                ? Optional.empty()
                : Optional.of(
                        new SourceKey(database, Arrays.copyOfRange(name, prefixes.get(database).length, name.length)));
    }

    /** Returns the database with the longest matching prefix, or -1 if no prefix matches. */
    private int databaseOf(byte[] name) {
        return prefixes.entrySet().stream()
                .filter(each -> startsWith(name, each.getValue()))
                .max(Comparator.comparingInt(each -> each.getValue().length))
                .map(Map.Entry::getKey)
                .orElse(-1);
    }

    private static boolean startsWith(byte[] name, byte[] prefix) {
        return name.length >= prefix.length && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }
}
