package io.slotkeeper.core.declare;

import io.slotkeeper.core.protocol.Belongings;
import io.slotkeeper.core.protocol.Declared;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The users, settings and function libraries that are identical on all nodes of a running cluster. An adoption makes
 * these managed. Immutable.
 *
 * @param alike the names, with their kind prefix, and the value that every node has
 * @param others the names that are missing or different on some nodes, or that cannot be managed
 */
public record Agreement(SortedMap<String, String> alike, SortedSet<String> others) {
    private static final int MOST_NAMES = 20;

    public Agreement {
        alike = Collections.unmodifiableSortedMap(new TreeMap<>(alike));
        others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    }

    /**
     * Compares the nodes.
     *
     * @param declarable tests whether a name and its value can be managed
     */
    static Agreement of(Collection<Belongings> nodes, BiPredicate<String, String> declarable) {
        SortedMap<String, String> alike = new TreeMap<>();
        nodes.forEach(node -> alike.putAll(node.values()));
        SortedSet<String> others = new TreeSet<>();
        alike.forEach((name, value) -> {
            boolean everywhere = nodes.stream()
                    .allMatch(node -> node.values().containsKey(name)
                            && comparable(name, node.values().get(name)).equals(comparable(name, value)));
            if (!everywhere || !declarable.test(name, value)) {
                others.add(name);
            }
        });
        alike.keySet().removeAll(others);
        return new Agreement(alike, others);
    }

    private static String comparable(String name, String value) {
        return name.startsWith(Declared.USER) ? AclRules.ordered(value) : value;
    }

    /**
     * Describes what will and will not be managed, in sentences that each begin with a space; empty if there is nothing
     * to report.
     */
    public String text() {
        return sentence(" Identical on all nodes, and from now on managed for all current and future nodes: ", alike.keySet()) + sentence(" Left unmanaged (different between nodes, or not manageable): ", others);
    }

    private static String sentence(String beginning, Collection<String> names) {
        if (names.isEmpty()) {
            return "";
        }
        String more = names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "";
        return beginning + names.stream().limit(MOST_NAMES).map(Declared::label).collect(Collectors.joining(", "))
                + more + ".";
    }
}
