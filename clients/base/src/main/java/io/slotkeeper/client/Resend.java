package io.slotkeeper.client;

import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which commands an adapter sends again when a connection broke before the answer came: such a command may have run, and would then run
 * twice. What certainly has not run, because a node refused it or was not reached, is always sent again.
 */
public enum Resend {
    /** None: the application is told, and decides. */
    NOTHING,

    /** Those that change nothing. The default. */
    READS,

    /**
     * Also writes that leave the same data behind when they run twice, such as {@code SET}, {@code HSET}, {@code SADD} and
     * {@code DEL}. The answer is that of the second run. What somebody else has written in between is written over.
     */
    REPEATABLE,

    /** All: each runs at least once, and an {@code INCR} may count twice. */
    EVERYTHING;

    private static final Set<String> REPEATABLE_WRITES = Set.of(
            "SET",
            "SETEX",
            "PSETEX",
            "MSET",
            "SETBIT",
            "SETRANGE",
            "DEL",
            "UNLINK",
            "EXPIRE",
            "PEXPIRE",
            "EXPIREAT",
            "PEXPIREAT",
            "PERSIST",
            "HSET",
            "HMSET",
            "HDEL",
            "SADD",
            "SREM",
            "ZADD",
            "ZREM",
            "ZREMRANGEBYSCORE",
            "ZREMRANGEBYLEX",
            "GEOADD",
            "PFADD",
            "PFMERGE",
            "LSET",
            "JSON.SET");

    /** With one of them, the second run does something else than the first, or answers as if the first had not been. */
    private static final Set<String> DECISIVE_OPTIONS =
            Set.of("NX", "XX", "GET", "GT", "LT", "INCR", "IFEQ", "IFNE", "IFDEQ", "IFDNE");

    /**
     * Whether a command that may have run is to be sent again.
     *
     * @param command its name, in any case
     * @param readOnly whether it changes nothing
     * @param hasArgument tells whether an argument in capital letters is among those of the command, wherever it stands
     */
    public boolean allows(String command, boolean readOnly, Predicate<String> hasArgument) {
        return switch (this) {
            case NOTHING -> false;
            case READS -> readOnly;
            case REPEATABLE ->
                readOnly
                        || (REPEATABLE_WRITES.contains(command.toUpperCase(Locale.ROOT))
                                && DECISIVE_OPTIONS.stream().noneMatch(hasArgument));
            case EVERYTHING -> true;
        };
    }
}
