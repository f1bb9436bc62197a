package io.slotkeeper.core.protocol;

import java.util.Arrays;
import java.util.Optional;

/**
 * A problem that an operation cannot resolve by itself. The operation pauses and reports the problem. The names are
 * stable reason codes.
 */
public enum MoveProblem {
    TARGET_OUT_OF_MEMORY(
            "free memory on the target, or raise maxmemory with `slotkeeper settings set`, then resume or abort the operation"),
    SOURCE_OUT_OF_MEMORY(
            "free memory on the source, raise maxmemory with `slotkeeper settings set`, or declare the shard a cache with --allow-data-loss; then resume the operation"),
    TARGET_LESS_DURABLE("give the target the same persistence, then resume the operation"),
    SAVE_FAILED("fix the cause that its log names, then resume the operation"),
    COMPACTION_RULES(
            "note the rules with TS.INFO, delete them with TS.DELETERULE, resume the operation, and create them again afterwards"),
    BUSY_KEY("delete the wrong copy of the key, then resume the operation"),
    TARGET_REFUSES("fix that error on the target, then resume the operation"),
    SOURCE_REFUSES("enable that command or grant it to the agents' user, then resume the operation"),
    OTHER_DATABASES("move or delete these keys, then resume the operation"),
    INDEXES_MISSING("create them on the target's primary with FT.CREATE, then resume the operation"),
    MOVED_BY_HAND("finish the manual migration with redis-cli --cluster fix, then resume the operation"),
    KEYS_CHANGE_TOO_FAST("resume the operation when the write load is lower, or abort it"),
    KEY_TOO_LARGE("raise that limit with `slotkeeper settings set`, then resume the operation");

    private final String remedy;

    MoveProblem(String remedy) {
        this.remedy = remedy;
    }

    /** Returns the problem whose code starts an agent's error text, if any. */
    public static Optional<MoveProblem> of(String text) {
        return Arrays.stream(values())
                .filter(problem -> text.startsWith(problem.name() + ": "))
                .findFirst();
    }

    /** Returns whether a reason code is one of these problems. */
    public static boolean isProblem(String code) {
        return Arrays.stream(values()).anyMatch(problem -> problem.name().equals(code));
    }

    /** Returns an agent's error text without the code, followed by the remedy. */
    public String withRemedy(String text) {
        return details(text) + "; " + remedy + ".";
    }

    /** Returns an agent's error text without the code. */
    public String details(String text) {
        return text.substring(name().length() + 2);
    }

    /** Returns the error text that an agent sends: the code, followed by the details. */
    public String message(String text) {
        return name() + ": " + text;
    }
}
