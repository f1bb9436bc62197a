package io.slotkeeper.core.declare;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words of {@code ACL SETUSER} that people declare a user with. Passwords are hashes. Stateless. */
final class UserRules {
    private static final String HASH = "#";
    private static final List<String> STATES = List.of("on", "off");
    private static final int LONGEST = 8000;

    private UserRules() {}

    private static Stream<String> words(String rules) {
        return Arrays.stream(rules.strip().split("\\s+")).filter(word -> !word.isEmpty());
    }

    /**
     * What a user is to be from now on: what is not said anew stays.
     *
     * @param present rules until now; empty for a new user
     * @param keepPasswords whether the present ones stay beside new ones
     */
    static String merge(String present, String given, boolean keepPasswords) {
        boolean newRights = words(given).anyMatch(word -> !isPassword(word) && !STATES.contains(word));
        boolean newPasswords = words(given).anyMatch(UserRules::isPassword);
        boolean newState = words(given).anyMatch(STATES::contains);
        Stream<String> kept = words(present).filter(word -> {
            if (STATES.contains(word)) {
                return !newState;
            }
            return isPassword(word) ? !newPasswords || keepPasswords : !newRights;
        });
        // Rights count in their order, and selectors consist of several words: only passwords are there once.
        Set<String> passwords = new HashSet<>();
        String merged = Stream.concat(kept, words(given))
                .filter(word -> !isPassword(word) || passwords.add(word))
                .collect(Collectors.joining(" "));
        return words(merged).anyMatch(STATES::contains) ? merged : "on " + merged;
    }

    private static boolean isPassword(String word) {
        return word.startsWith(HASH) || word.equals("nopass");
    }

    /** What is wrong with the rules of a user; absent when servers are to say. */
    static Optional<String> complaint(String rules) {
        if (rules.length() > LONGEST || rules.chars().anyMatch(Character::isISOControl)) {
            return Optional.of(
                    "the rules have " + rules.length() + " signs; write at most " + LONGEST + ", in one line");
        }
        if (words(rules).anyMatch(word -> word.startsWith(">") || word.startsWith("<"))) {
            return Optional.of(
                    "a password stands in the rules in clear; give its SHA-256 as #… , or leave that to `slotkeeper"
                            + " users set --password-file`");
        }
        if (words(rules).anyMatch(word -> word.startsWith(HASH) && !word.matches("#[0-9a-f]{64}"))) {
            return Optional.of("a password is no SHA-256 in 64 hexadecimal digits");
        }
        if (words(rules).noneMatch(word -> word.startsWith("+") || word.startsWith("-") || word.startsWith("all"))) {
            return Optional.of("a user without commands can do nothing; give it rules such as '~app:* +@all -@admin'");
        }
        return Optional.empty();
    }
}
