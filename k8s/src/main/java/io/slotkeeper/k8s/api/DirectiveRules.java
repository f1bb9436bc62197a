package io.slotkeeper.k8s.api;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What users must not put into {@code redis.conf}. A directive is <em>reserved</em> if Slotkeeper sets it, or if it would
 * break Slotkeeper. A value is <em>unsafe</em> if it would break the guarantees in docs/safety.md.
 *
 * <p>The agents correct most unsafe values, but only a moment after the server has started with them.
 */
public final class DirectiveRules {
    private static final String NEEDED_COMMAND =
            "the agents need this command under its original name; use ACL rules to restrict it for other users";
    private static final Rule NO_LAG_LIMIT = new Rule(
            "0+", "with 0, a fenced primary keeps accepting writes, even after another node has been promoted");
    private static final Rule EVICTING_REPLICAS =
            new Rule("no", "with no, a replica evicts keys on its own, and those keys are missing if it is promoted");

    private static final Map<String, Rule> RULES = Map.of(
            "repl-diskless-sync-max-replicas",
            new Rule(
                    ".*[1-9].*",
                    "with a value above 0, replicas do a full sync from a"
                            + " primary that has restarted empty, and lose their data"),
            "replica-ignore-maxmemory",
            EVICTING_REPLICAS,
            "slave-ignore-maxmemory",
            EVICTING_REPLICAS,
            "min-replicas-max-lag",
            NO_LAG_LIMIT,
            "min-slaves-max-lag",
            NO_LAG_LIMIT,
            "rename-command",
            new Rule(
                    "\"?(asking|auth|client|cluster|command|config|dbsize|del|dump|exec|flushall|function|hello|info|memory|migrate"
                            + "|module|multi|ping|psync|pttl|readonly|replconf|restore-asking|select|unlink|wait)\\b.*",
                    NEEDED_COMMAND));

    private static final Rule WRITABLE_REPLICAS =
            new Rule("no", "with no, a former primary keeps accepting writes, and loses them");

    /** The additional rules for servers without cluster mode. */
    private static final Map<String, Rule> STANDALONE_RULES = Map.of(
            "replica-read-only",
            WRITABLE_REPLICAS,
            "slave-read-only",
            WRITABLE_REPLICAS,
            "rename-command",
            new Rule("\"?(replicaof|subscribe)\\b.*", NEEDED_COMMAND));

    /** Every directive with one of these prefixes is reserved, including those that future server versions add. */
    private static final List<String> PREFIXES = List.of("cluster-", "tls-");

    static final List<String> OTHERS = words("""
            aclfile bind daemonize dir include loadmodule logfile masterauth masteruser min-replicas-to-write
            min-slaves-to-write port protected-mode repl-diskless-sync repl-diskless-sync-delay replicaof requirepass
            slaveof unixsocket user""");

    /** A case-insensitive pattern of the rejected values, and the reason for rejecting them. */
    private record Rule(Pattern unsafe, String reason) {
        Rule(String unsafe, String reason) {
            this(Pattern.compile(unsafe, Pattern.CASE_INSENSITIVE), reason);
        }
    }

    private DirectiveRules() {}

    /** Returns the reason why a directive must not have this value, or empty if the value is safe. */
    public static Optional<String> unsafeReason(String directive, String value, boolean standalone) {
        return violation(RULES, directive, value)
                .or(() -> violation(standalone ? STANDALONE_RULES : Map.of(), directive, value));
    }

    private static Optional<String> violation(Map<String, Rule> rules, String directive, String value) {
        return Optional.ofNullable(rules.get(directive))
                .filter(rule -> rule.unsafe.matcher(value.strip()).matches())
                .map(Rule::reason);
    }

    static List<String> words(String text) {
        return Arrays.asList(text.split("\\s+"));
    }

    /** Returns whether a directive is reserved. */
    public static boolean isReserved(String directive) {
        return OTHERS.contains(directive) || PREFIXES.stream().anyMatch(directive::startsWith);
    }
}
