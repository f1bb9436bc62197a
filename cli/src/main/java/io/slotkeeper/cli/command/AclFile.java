package io.slotkeeper.cli.command;

import io.slotkeeper.core.declare.DeclarationRules;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The users of an {@code aclfile}, or of the output of {@code ACL LIST}. Clear-text passwords are replaced by their
 * hashes.
 *
 * @param users the valid users, in file order
 * @param problems one message per invalid line. A message never quotes the line, because a misplaced word may be part
 *     of a password
 */
record AclFile(List<User> users, List<String> problems) {
    /** How redis-cli prints an array element on a terminal. Lines with escapes do not match, and are reported. */
    private static final Pattern NUMBERED = Pattern.compile("[0-9]+\\) \"([^\\\\]*)\"");

    /** Roles of Valkey 9.2 are not managed. The nodes refuse a user whose role they lack. */
    private static final Pattern ROLE = Pattern.compile("([0-9]+\\) \")?role[ \t]");

    private static final Pattern RULE = Pattern.compile(
            "(?is)[-+~%&].*|db=.*|all(keys|channels|commands|dbs)" + "|nocommands|reset(keys|channels|dbs)");
    private static final Pattern USER_RULE = Pattern.compile(
            "[#!][0-9a-f]{64}|(?i:role=.+|resetroles|on|off|nopass|resetpass|reset|clearselectors|(skip-)?sanitize-payload)");

    /** @param rules the complete definition: it starts with {@code reset}, because a line of the file replaces the user */
    record User(int line, String name, String rules) {
        /** Omits the rules, which contain password hashes. */
        @Override
        public String toString() {
            return "User[line=" + line + ", name=" + name + "]";
        }
    }

    static AclFile parse(String text) {
        Map<String, User> users = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        List<String> lines = text.lines().map(String::trim).toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1);
            if (line.isEmpty() || line.startsWith("#") || ROLE.matcher(line).lookingAt()) {
                continue;
            }
            try {
                User user = user(number, line);
                User earlier = users.putIfAbsent(user.name(), user);
                if (earlier != null) {
                    problems.add("line " + number + ": user '" + user.name() + "' is already defined in line "
                            + earlier.line());
                }
            } catch (IllegalArgumentException e) {
                problems.add("line " + number + ": " + e.getMessage());
            }
        }
        return new AclFile(List.copyOf(users.values()), List.copyOf(problems));
    }

    private static User user(int number, String line) {
        Matcher numbered = NUMBERED.matcher(line);
        String[] words = (numbered.matches() ? numbered.group(1).trim() : line).split("[ \t]+", -1);
        if (words.length < 2 || !words[0].equals("user")) {
            throw new IllegalArgumentException("expected 'user NAME RULES...'");
        }
        if (!words[1].matches(DeclarationRules.USER_NAME)) {
            throw new IllegalArgumentException("a user name must have 1 to 64 characters: letters, digits or _.@:-");
        }
        List<String> rules = new ArrayList<>(List.of("reset"));
        boolean hasCommands = false;
        boolean inSelector = false;
        for (int i = 2; i < words.length; i++) {
            String word = words[i];
            boolean opens = !inSelector && word.startsWith("(");
            if (opens || inSelector) {
                inSelector = !word.endsWith(")");
                String bare = word.substring(opens ? 1 : 0, word.length() - (inSelector ? 0 : 1));
                require(bare.isEmpty() || RULE.matcher(bare).matches(), i);
                rules.add(word);
            } else if (word.startsWith(">") || word.startsWith("<")) {
                rules.add((word.startsWith(">") ? "#" : "!") + hash(word.substring(1)));
            } else {
                require(RULE.matcher(word).matches() || USER_RULE.matcher(word).matches(), i);
                rules.add(word);
                hasCommands =
                        !word.equalsIgnoreCase("reset") && (hasCommands || word.matches("(?is)[-+].*|allcommands"));
            }
        }
        if (inSelector) {
            throw new IllegalArgumentException("a selector has no closing parenthesis");
        }
        if (!hasCommands) {
            // Implied by reset, but coordinators refuse rules without any command as a likely mistake.
            rules.add("-@all");
        }
        return new User(number, words[1], String.join(" ", rules));
    }

    private static void require(boolean valid, int index) {
        if (!valid) {
            throw new IllegalArgumentException("word " + (index + 1) + " is not a valid ACL rule");
        }
    }

    /** Returns the SHA-256 of a password, in the hexadecimal form that Redis stores. */
    static String hash(String password) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(password.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
