package io.slotkeeper.core.declare;

import io.slotkeeper.core.settings.AclRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Merges and validates the {@code ACL SETUSER} rules of a managed user. The rules have three parts: the state
 * ({@code on} or {@code off}), the passwords (as hashes) and the permissions.
 */
final class UserRules {
    private static final String ADD_HASH = "#";
    private static final String REMOVE_HASH = "!";
    private static final String NOPASS = "nopass";
    private static final String RESETPASS = "resetpass";
    private static final String RESET = "reset";
    private static final Set<String> STATES = Set.of("on", "off");
    private static final Set<String> KEYWORDS = Set.of("on", "off", NOPASS, RESETPASS, RESET);
    private static final int MAX_LENGTH = 8000;

    private UserRules() {}

    /** Splits the rules into words. Keywords become lowercase, because servers ignore their case. */
    private static List<String> words(String rules) {
        return Arrays.stream(rules.strip().split("\\s+"))
                .filter(word -> !word.isEmpty())
                .map(word -> KEYWORDS.contains(word.toLowerCase(Locale.ROOT)) ? word.toLowerCase(Locale.ROOT) : word)
                .toList();
    }

    /**
     * Returns the new rules of a user. Each part that is given replaces the current one, and the other parts stay.
     * After {@code reset} nothing stays, and the user is off unless {@code on} follows.
     *
     * @param current the current rules; empty for a new user
     * @param keepPasswords whether the current passwords stay valid together with the new ones
     */
    static String merge(String current, String given, boolean keepPasswords) {
        List<String> added = words(given);
        boolean newPermissions = added.stream().anyMatch(UserRules::isPermission);
        boolean newPasswords = added.stream().anyMatch(UserRules::setsPasswords);
        boolean newState = added.stream().anyMatch(STATES::contains);
        Stream<String> kept = simplify(words(current)).stream().filter(word -> {
            if (STATES.contains(word)) {
                return !newState;
            }
            return isPermission(word) ? !newPermissions : !newPasswords || keepPasswords;
        });
        List<String> merged = simplify(Stream.concat(kept, added.stream()).toList());
        String state = merged.stream().anyMatch(STATES::contains) ? "" : "on ";
        return AclRules.portable(state + String.join(" ", merged));
    }

    /** Applies the words that cancel earlier ones, as a server does. Permissions keep their order. */
    private static List<String> simplify(List<String> words) {
        List<String> result = new ArrayList<>();
        for (String word : words) {
            if (word.equals(RESET)) {
                result.clear();
                result.add("off");
            } else if (STATES.contains(word)) {
                result.removeIf(STATES::contains);
                result.add(word);
            } else if (word.equals(RESETPASS)) {
                result.removeIf(UserRules::setsPasswords);
            } else if (word.equals(NOPASS)) {
                result.removeIf(UserRules::setsPasswords);
                result.add(word);
            } else if (word.startsWith(ADD_HASH)) {
                result.remove(NOPASS);
                if (!result.contains(word)) {
                    result.add(word);
                }
            } else if (!word.startsWith(REMOVE_HASH) || !result.remove(ADD_HASH + word.substring(1))) {
                result.add(word);
            }
        }
        return result;
    }

    private static boolean setsPasswords(String word) {
        return word.startsWith(ADD_HASH) || word.equals(NOPASS) || word.equals(RESETPASS);
    }

    private static boolean isPermission(String word) {
        return !setsPasswords(word) && !word.startsWith(REMOVE_HASH) && !STATES.contains(word);
    }

    /** Returns whether the rules discard everything that the user had. */
    static boolean resets(String given) {
        return words(given).contains(RESET);
    }

    static boolean hasPasswordsAndPermissions(String given) {
        List<String> words = words(given);
        return words.stream().anyMatch(UserRules::setsPasswords)
                && words.stream().anyMatch(UserRules::isPermission);
    }

    /**
     * Returns whether the change removes {@code nopass}. A server clears it when a password is added, so the two cannot
     * be valid together.
     */
    static boolean endsNopass(String current, String merged) {
        return simplify(words(current)).contains(NOPASS) && !words(merged).contains(NOPASS);
    }

    /**
     * Returns what is wrong with the rules; empty if only a server can judge them further. The text never quotes the
     * rules.
     */
    static Optional<String> validationError(String rules) {
        if (rules.length() > MAX_LENGTH || rules.chars().anyMatch(Character::isISOControl)) {
            return Optional.of(
                    "the rules have " + rules.length() + " characters; they must be a single line of at most "
                            + MAX_LENGTH + " characters, without control characters");
        }
        // The first word of a selector starts with its parenthesis.
        List<String> words = words(rules).stream()
                .map(word -> word.replaceFirst("^\\(+", ""))
                .toList();
        if (words.stream().anyMatch(word -> word.startsWith(">") || word.startsWith("<"))) {
            return Optional.of("the rules contain a cleartext password; give its SHA-256 hash as #…, or use `slotkeeper"
                    + " users set --password-file`");
        }
        if (words.stream().anyMatch(word -> word.startsWith(ADD_HASH) && !word.matches("#[0-9a-f]{64}"))) {
            return Optional.of("a password hash must be a SHA-256 hash of 64 lowercase hexadecimal digits");
        }
        if (words.stream().anyMatch(word -> word.startsWith(REMOVE_HASH))) {
            return Optional.of("the rules remove a password that the user does not have");
        }
        if (words.stream().noneMatch(word -> word.matches("(?i)([-+]|all|nocommands).*"))) {
            return Optional.of("a user without commands can do nothing; give it rules such as '~app:* +@all -@admin'");
        }
        return Optional.empty();
    }
}
