package io.slotkeeper.core.settings;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Normalizes the output of {@code ACL LIST}. Only {@link #portable} returns valid input for {@code ACL SETUSER}. The
 * other forms are for comparison:
 *
 * <ul>
 *   <li>Defaults that only some servers print are dropped.
 *   <li>Flags, passwords, key patterns, channel patterns and selectors are compared as sets.
 *   <li>Command rules are compared in order, except where the order has no effect.
 * </ul>
 */
public final class AclRules {
    private static final Set<String> DEFAULTS = Set.of("sanitize-payload", "alldbs", "resetchannels");
    private static final String ALLOW_ALL = "+@all";
    private static final String DENY_ALL = "-@all";

    private AclRules() {}

    /** Returns the rules by user name from the lines of {@code ACL LIST}. Valkey 9.2 lists its roles there too. */
    public static Map<String, String> usersIn(Stream<String> aclList) {
        Map<String, String> users = new TreeMap<>();
        aclList.map(line -> line.split(" ", 3))
                .filter(words -> words.length == 3 && words[0].equals("user"))
                .forEach(words -> users.put(words[1], words[2]));
        return users;
    }

    /**
     * Returns a form that is equal for the same user on different servers and versions.
     *
     * <p>Redis 7.0 derives the command rules from its permission bitmap, while later servers print them as they were
     * given. So command rules are compared by the Redis 7.0 commands that they allow. Rules that name any other command
     * or category are compared as in {@link #ordered}.
     *
     * @param aclListLine one line of {@code ACL LIST}, starting with {@code user NAME}
     */
    public static String canonical(String aclListLine) {
        String[] parts = aclListLine.split(" ", 3);
        return parts.length < 3
                ? aclListLine
                : parts[0] + " " + parts[1] + " " + normalize(parts[2], AclRules::byEffect);
    }

    /**
     * Returns a form that is equal only if the rules grant the same rights on every server. It is stricter than
     * {@link #canonical}: use it to compare a server with itself, or before copying rules from one server to another.
     *
     * @param rules a line of {@code ACL LIST} without {@code user NAME}; empty, as is the result, for a user that does
     *     not exist
     */
    public static String ordered(String rules) {
        return rules.isEmpty() ? "" : normalize(rules, AclRules::byOrder);
    }

    /**
     * Returns the rules for {@code ACL SETUSER NAME reset RULES}, without the defaults that some servers print and
     * others reject. Never widens or narrows rights.
     *
     * <p>{@code alldbs} and {@code sanitize-payload} are dropped unless they undo an earlier word.
     * {@code resetchannels} stays: every server accepts it, and it matters with {@code acl-pubsub-default allchannels}.
     * Restrictions such as {@code db=0} stay too, so a server that cannot enforce them rejects the user.
     *
     * @param rules a line of {@code ACL LIST} without {@code user NAME}
     */
    public static String portable(String rules) {
        List<String> kept = new ArrayList<>();
        boolean limitsDatabases = false;
        boolean skipsSanitizing = false;
        String pendingOpen = "";
        for (String word : rules.strip().split("\\s+", -1)) {
            String open = word.startsWith("(") ? "(" : "";
            String bare = word.substring(open.length()).toLowerCase(Locale.ROOT);
            // Not reset for each selector: keeping a default is always safe.
            limitsDatabases |= bare.startsWith("db=") || bare.startsWith("resetdbs");
            skipsSanitizing |= bare.equals("skip-sanitize-payload");
            if ((bare.equals("alldbs") && !limitsDatabases) || (bare.equals("sanitize-payload") && !skipsSanitizing)) {
                pendingOpen += open;
            } else {
                kept.add(pendingOpen + word);
                pendingOpen = "";
            }
        }
        return String.join(" ", kept) + (pendingOpen.isEmpty() ? "" : " " + pendingOpen);
    }

    /** Hides the password hashes in a server's error message, which quotes the word that it rejects. */
    public static String redact(String error) {
        return error.replaceAll("[0-9a-fA-F]{32,}", "…");
    }

    /**
     * Returns whether a server would parse its printed rules back unchanged. It does not if a pattern in a selector
     * ends with a parenthesis, which the server reads as the end of the selector.
     */
    public static boolean isReplayable(String rules) {
        boolean inSelector = false;
        for (String word : rules.split(" ", -1)) {
            inSelector |= word.startsWith("(");
            if (inSelector && word.endsWith(")") && !isCommandRule(word.replaceFirst("^\\(", ""))) {
                return false;
            }
        }
        return true;
    }

    private static String normalize(String rules, Function<List<String>, String> commands) {
        List<String> root = new ArrayList<>();
        List<String> selector = new ArrayList<>();
        SortedSet<String> selectors = new TreeSet<>();
        for (String word : rules.split(" ", -1)) {
            if (selector.isEmpty() && !word.startsWith("(")) {
                root.add(word);
                continue;
            }
            String inner = selector.isEmpty() ? word.substring(1) : word;
            // A key pattern may end with a parenthesis too, but servers print the command rules last.
            boolean last = isCommandRule(inner) && inner.endsWith(")");
            selector.add(last ? inner.substring(0, inner.length() - 1) : inner);
            if (last) {
                selectors.add(" (" + permissions(selector, commands) + ")");
                selector.clear();
            }
        }
        root.addAll(selector);
        return permissions(root, commands) + String.join("", selectors);
    }

    private static String permissions(List<String> words, Function<List<String>, String> commands) {
        SortedSet<String> unordered = new TreeSet<>();
        List<String> rules = new ArrayList<>(List.of(DENY_ALL));
        for (String word : words) {
            if (word.equals(ALLOW_ALL) || word.equals(DENY_ALL)) {
                rules.clear();
            }
            if (isCommandRule(word)) {
                rules.add(word);
            } else if (!DEFAULTS.contains(word)) {
                unordered.add(word);
            }
        }
        return String.join(" ", unordered) + " " + commands.apply(rules);
    }

    private static boolean isCommandRule(String word) {
        return word.startsWith("+") || word.startsWith("-");
    }

    /**
     * Normalizes command rules by the commands that they allow. The first rule stays, because it decides about all
     * commands that are not in the table.
     */
    private static String byEffect(List<String> rules) {
        return AclCategories.evaluate(rules)
                .map(allowed -> rules.get(0) + " =" + HexFormat.of().formatHex(allowed.toByteArray()))
                .orElseGet(() -> byOrder(rules));
    }

    /** Puts each rule into the first layer after all earlier rules that it may override, and sorts each layer. */
    private static String byOrder(List<String> rules) {
        SortedMap<Integer, SortedSet<String>> layers = new TreeMap<>();
        int[] layer = new int[rules.size()];
        for (int i = 1; i < rules.size(); i++) {
            for (int earlier = 1; earlier < i; earlier++) {
                if (mayConflict(rules.get(earlier), rules.get(i))) {
                    layer[i] = Math.max(layer[i], layer[earlier] + 1);
                }
            }
            layers.computeIfAbsent(layer[i], number -> new TreeSet<>()).add(" " + rules.get(i));
        }
        return rules.get(0) + layers.values().stream().flatMap(Set::stream).collect(Collectors.joining());
    }

    private static boolean mayConflict(String first, String second) {
        String one = first.substring(1);
        String other = second.substring(1);
        return first.charAt(0) != second.charAt(0)
                && (one.startsWith("@")
                        || other.startsWith("@")
                        || one.equals(other)
                        || one.equals(container(other))
                        || other.equals(container(one)));
    }

    /** Returns {@code config} for {@code config|get}, and any other command unchanged. */
    static String container(String command) {
        int bar = command.indexOf('|');
        return bar < 0 ? command : command.substring(0, bar);
    }
}
