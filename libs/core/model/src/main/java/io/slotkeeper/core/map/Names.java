package io.slotkeeper.core.map;

import java.util.List;
import java.util.stream.Collectors;

/** Lists names in messages. */
public final class Names {
    private Names() {}

    /** Returns the first names, and the number of the others: {@code a, b and 3 more}. */
    public static String firstFew(List<String> names, int limit) {
        return names.size() <= limit
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, limit)) + " and " + (names.size() - limit) + " more";
    }

    /** Returns the {@linkplain Node#label labels} of the nodes, separated by commas. */
    public static String labels(List<Node> nodes) {
        return nodes.stream().map(Node::label).collect(Collectors.joining(", "));
    }

    /** Returns the text for the start of a sentence. */
    public static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
