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
 * What the nodes of a running cluster have alike, so that it can be declared for all of them when it is taken over. Immutable.
 *
 * @param alike names with their kinds, and the value that every node has
 * @param others names that some nodes have, or have in another way, and what cannot be declared
 */
public record Agreement(SortedMap<String, String> alike, SortedSet<String> others) {
    private static final int MOST_NAMES = 20;

    public Agreement {
        alike = Collections.unmodifiableSortedMap(new TreeMap<>(alike));
        others = Collections.unmodifiableSortedSet(new TreeSet<>(others));
    }

    /** @param declarable whether a name and its value may be declared */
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

    /** What will be declared and what will not, in sentences that begin with a blank; empty when there is nothing to tell. */
    public String text() {
        return sentence(" All nodes have this alike, and it is declared for later ones too: ", alike.keySet())
                + sentence(" Not alike on all nodes, and left as it is: ", others);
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
