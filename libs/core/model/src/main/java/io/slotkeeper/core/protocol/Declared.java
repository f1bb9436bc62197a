package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ACL users, settings and function libraries that Slotkeeper keeps identical on all nodes, because replication does
 * not distribute them across the cluster. Immutable.
 *
 * @param revision increases by one with every change
 * @param values the values by name with a kind prefix. {@code user:app} maps to the rules for {@code ACL SETUSER},
 *     {@code setting:maxclients} to the value, and {@code function:mylib} to the code. An empty value for a user or a
 *     library means that it is deleted from all nodes. A setting that is no longer managed has no entry. An entry of one
 *     group has a further prefix, as in {@code group:jobs/user:app}; agents get only the result of {@link #ofGroup}
 */
public record Declared(long revision, SortedMap<String, String> values) {
    public static final String USER = "user:";
    public static final String SETTING = "setting:";
    public static final String FUNCTION = "function:";
    private static final String GROUP = "group:";

    public static final String APPEND_ONLY = SETTING + "appendonly";
    /** The initial state, in which nothing has ever been managed. */
    public static final Declared NONE = new Declared(0, new TreeMap<>());

    public Declared {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns the next revision, in which the name has the given value, or no entry if the value is empty. */
    public Declared with(String name, Optional<String> value) {
        SortedMap<String, String> next = new TreeMap<>(values);
        next.remove(name);
        value.ifPresent(text -> next.put(name, text));
        return new Declared(revision + 1, next);
    }

    /** Returns the name of a group's own entry. */
    public static String inGroup(String group, String name) {
        return GROUP + group + "/" + name;
    }

    /** Returns the group that a name belongs to; empty if the entry applies to all nodes. */
    public static Optional<String> groupOf(String name) {
        return name.startsWith(GROUP)
                ? Optional.of(name.substring(GROUP.length(), name.indexOf('/')))
                : Optional.empty();
    }

    /** Reverses {@link #inGroup}. */
    public static String withoutGroup(String name) {
        return name.startsWith(GROUP) ? name.substring(name.indexOf('/') + 1) : name;
    }

    /**
     * Returns the entries for all nodes, overridden by the group's own. The revision of the result is a digest of its entries, so a
     * change in one group leaves the nodes of the others alone.
     */
    public Declared ofGroup(String group) {
        SortedMap<String, String> applied = new TreeMap<>(values);
        applied.keySet().removeIf(name -> name.startsWith(GROUP));
        entriesOf(group).forEach((name, value) -> applied.put(withoutGroup(name), value));
        return applied.isEmpty() && revision == 0
                ? NONE
                : new Declared(Math.max(1, ViewDigest.fnv1a(applied.toString()) >>> 8), applied);
    }

    /** Returns the state without the group's own entries. */
    public Declared afterRemovalOf(String group) {
        SortedMap<String, String> rest = new TreeMap<>(values);
        return rest.keySet().removeAll(entriesOf(group).keySet()) ? new Declared(revision + 1, rest) : this;
    }

    private SortedMap<String, String> entriesOf(String group) {
        return values.subMap(inGroup(group, ""), inGroup(group, "~"));
    }

    /** Returns the value for a name, or empty if the name is not managed. */
    public Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Returns whether the managed settings enable the AOF on all nodes. */
    public boolean isAofEnabled() {
        return value(APPEND_ONLY).filter("yes"::equalsIgnoreCase).isPresent();
    }

    /** Returns whether this entry means that the user or library is deleted from all nodes. */
    public static boolean isRemoved(String name, String value) {
        return value.isEmpty() && !withoutGroup(name).startsWith(SETTING);
    }

    /** Returns the entries of one kind, by name without the prefix. Deleted users and libraries are omitted. */
    public SortedMap<String, String> of(String kind) {
        SortedMap<String, String> entries = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(kind) && !isRemoved(name, value)) {
                entries.put(name.substring(kind.length()), value);
            }
        });
        return entries;
    }

    /** Returns the description of a prefixed name for messages, such as {@code ACL user 'app'}. */
    public static String label(String name) {
        if (name.startsWith(GROUP)) {
            return label(withoutGroup(name)) + " of group " + groupOf(name).orElseThrow();
        }
        if (name.startsWith(USER)) {
            return "ACL user '" + name.substring(USER.length()) + "'";
        }
        return name.startsWith(FUNCTION)
                ? "function library '" + name.substring(FUNCTION.length()) + "'"
                : "setting " + name.substring(SETTING.length());
    }

    /** Omits the values, which include password hashes. */
    @Override
    public String toString() {
        return "Declared[revision=" + revision + ", names=" + values.keySet() + "]";
    }
}
