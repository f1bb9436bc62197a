package io.slotkeeper.core.settings;

import io.slotkeeper.core.protocol.Declared;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Handles settings whose {@code CONFIG SET} changes only the parts that the value lists. In Redis 6.2 to 8 and Valkey,
 * that is only {@code client-output-buffer-limit}, with one part per client class. All other values pass unchanged.
 * Names include their kind prefix.
 */
public final class SettingParts {
    private static final String BUFFER_LIMIT = Declared.SETTING + "client-output-buffer-limit";
    private static final Set<String> CLASSES = Set.of("normal", "replica", "pubsub");
    /** The class, the hard limit, the soft limit and its duration. */
    private static final int WORDS_PER_PART = 4;

    private SettingParts() {}

    /**
     * Returns the one value that has the effect of setting {@code current} and then {@code given}. A restarted node
     * receives only this value. A malformed value is returned as it is, so that the server rejects it.
     */
    public static String merge(String name, String current, String given) {
        return parse(name, current + " " + given)
                .map(parts -> String.join(" ", parts.values()))
                .orElse(given);
    }

    /** Returns the parts of a node's value that are managed. The other parts may differ between nodes. */
    public static String managedParts(String name, String reported, String managed) {
        return parse(name, reported)
                .flatMap(parts -> parse(name, managed).map(wanted -> {
                    parts.keySet().retainAll(wanted.keySet());
                    return String.join(" ", parts.values());
                }))
                .orElse(reported);
    }

    /** Returns the last part for each class; empty if the setting has no parts, or the value is malformed. */
    private static Optional<Map<String, String>> parse(String name, String value) {
        if (!name.equals(BUFFER_LIMIT)) {
            return Optional.empty();
        }
        List<String> words = value.isBlank() ? List.of() : List.of(value.strip().split("\\s+", -1));
        Map<String, String> parts = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i += WORDS_PER_PART) {
            String clientClass = words.get(i).toLowerCase(Locale.ROOT).replace("slave", "replica");
            if (!CLASSES.contains(clientClass) || i + WORDS_PER_PART > words.size()) {
                return Optional.empty();
            }
            parts.put(clientClass, String.join(" ", words.subList(i, i + WORDS_PER_PART)));
        }
        return Optional.of(parts);
    }
}
