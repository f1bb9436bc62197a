package io.slotkeeper.core.declare;

import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.settings.AclRules;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The users, settings and function libraries that are identical on all nodes of a running cluster. An adoption makes
 * these managed. Immutable.
 *
 * @param identical the names, with their kind prefix, and the value that every node has
 * @param unmanaged the names that are missing or different on some nodes, or that cannot be managed
 */
public record CommonNodeConfig(SortedMap<String, String> identical, SortedSet<String> unmanaged) {
    private static final int MAX_NAMES = 20;

    public CommonNodeConfig {
        identical = Collections.unmodifiableSortedMap(new TreeMap<>(identical));
        unmanaged = Collections.unmodifiableSortedSet(new TreeSet<>(unmanaged));
    }

    /**
     * Compares the nodes.
     *
     * @param declarable tests whether a name and its value can be managed
     */
    static CommonNodeConfig of(Collection<NodeLocalConfig> nodes, BiPredicate<String, String> declarable) {
        SortedMap<String, String> identical = new TreeMap<>();
        nodes.forEach(node -> identical.putAll(node.values()));
        SortedSet<String> unmanaged = new TreeSet<>();
        identical.forEach((name, value) -> {
            boolean everywhere = nodes.stream()
                    .allMatch(node -> node.values().containsKey(name)
                            && comparable(name, node.values().get(name)).equals(comparable(name, value)));
            if (!everywhere || !declarable.test(name, value)) {
                unmanaged.add(name);
            }
        });
        identical.keySet().removeAll(unmanaged);
        return new CommonNodeConfig(identical, unmanaged);
    }

    private static String comparable(String name, String value) {
        return name.startsWith(Declared.USER) ? AclRules.ordered(value) : value;
    }

    /**
     * Describes what will and will not be managed, in sentences that each begin with a space; empty if there is nothing
     * to report.
     */
    public String text() {
        return sentence(
                        " Identical on all nodes, and from now on managed for all current and future nodes: ",
                        identical.keySet())
                + sentence(" Left unmanaged (different between nodes, or not manageable): ", unmanaged);
    }

    private static String sentence(String prefix, Collection<String> names) {
        return names.isEmpty()
                ? ""
                : prefix + Names.firstFew(names.stream().map(Declared::label).toList(), MAX_NAMES) + ".";
    }
}
