package io.slotkeeper.coordinator.topology.emulation;

import java.util.regex.Pattern;

/** Patterns of channels: {@code *} stands for anything and {@code ?} for one character. Stateless. */
final class Glob {
    private Glob() {}

    static Pattern compile(String pattern) {
        StringBuilder regex = new StringBuilder();
        // Several in a row mean no more than one, and would take a matcher ages.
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
