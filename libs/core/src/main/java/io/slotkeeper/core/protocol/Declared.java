package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What people have declared for all nodes alike, since no replication brings it along: ACL users, settings, and libraries of functions. Immutable.
 *
 * @param revision grows by one with every change
 * @param values by name with its kind: {@code user:app} to the words of {@code ACL SETUSER}, {@code setting:maxclients} to its value,
 *     {@code function:mylib} to its code. A user without words, and a library without code, is removed wherever it is; a setting that is
 *     declared no more is not named any more
 */
public record Declared(long revision, SortedMap<String, String> values) {
    public static final String USER = "user:";
    public static final String SETTING = "setting:";
    public static final String FUNCTION = "function:";
    public static final String APPEND_ONLY = SETTING + "appendonly";
    /** Nothing is declared, and nothing ever was. */
    public static final Declared NONE = new Declared(0, new TreeMap<>());

    public Declared {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** With another value, or without one. */
    public Declared with(String name, Optional<String> value) {
        SortedMap<String, String> next = new TreeMap<>(values);
        next.remove(name);
        value.ifPresent(text -> next.put(name, text));
        return new Declared(revision + 1, next);
    }

    /** The value of a name; absent when nothing is declared for it. */
    public Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /** Whether all nodes are to keep an append-only file. */
    public boolean appends() {
        return value(APPEND_ONLY).filter("yes"::equalsIgnoreCase).isPresent();
    }

    /** Whether a name with this value is removed from all nodes. */
    public static boolean isRemoved(String name, String value) {
        return value.isEmpty() && !name.startsWith(SETTING);
    }

    /** Those of one kind, by name without the kind, and without what is to be removed. */
    public SortedMap<String, String> of(String kind) {
        SortedMap<String, String> some = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(kind) && !isRemoved(name, value)) {
                some.put(name.substring(kind.length()), value);
            }
        });
        return some;
    }

    /** A name with its kind, for people. */
    public static String label(String name) {
        if (name.startsWith(USER)) {
            return "ACL user '" + name.substring(USER.length()) + "'";
        }
        return name.startsWith(FUNCTION)
                ? "library of functions '" + name.substring(FUNCTION.length()) + "'"
                : "setting " + name.substring(SETTING.length());
    }

    /** Without values: passwords are among them, if only their hashes. */
    @Override
    public String toString() {
        return "Declared[revision=" + revision + ", names=" + values.keySet() + "]";
    }
}
