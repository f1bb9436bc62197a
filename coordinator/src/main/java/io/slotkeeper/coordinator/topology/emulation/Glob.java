package io.slotkeeper.coordinator.topology.emulation;

import java.util.regex.Pattern;

/** Compiles channel patterns, in which {@code *} matches any text and {@code ?} matches one character. Stateless. */
final class Glob {
    private Glob() {}

    static Pattern compile(String pattern) {
        StringBuilder regex = new StringBuilder();
        // Collapse consecutive stars: they match the same text as one star, but cause excessive backtracking.
        for (char c : pattern.replaceAll("\\*+", "*").toCharArray()) {
            regex.append(
                    switch (c) {
                        case '*' -> ".*";
                        case '?' -> ".";
                        default -> Pattern.quote(String.valueOf(c));
                    });
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }
}
