package io.slotkeeper.resp;

import java.util.Set;

/** Determines which arguments of a replicated command are keys. */
public final class KeyCommands {
    /**
     * A longer argument counts as a key only in a position that cannot hold a value. Values may be larger than the
     * reader's heap.
     */
    private static final int MAX_GUESSED_KEY_BYTES = 64 * 1024;

    private static final Set<String> ONE_KEY = Set.of(
            "APPEND",
            "BITFIELD",
            "DECR",
            "DECRBY",
            "EXPIRE",
            "EXPIREAT",
            "GEOADD",
            "GETDEL",
            "GETEX",
            "GETSET",
            "HDEL",
            "HINCRBY",
            "HMSET",
            "HSET",
            "HSETNX",
            "INCR",
            "INCRBY",
            "LINSERT",
            "LPOP",
            "LPUSH",
            "LPUSHX",
            "LREM",
            "LSET",
            "LTRIM",
            "PERSIST",
            "PEXPIRE",
            "PEXPIREAT",
            "PSETEX",
            "RESTORE",
            "RPOP",
            "RPUSH",
            "RPUSHX",
            "SADD",
            "SET",
            "SETBIT",
            "SETEX",
            "SETNX",
            "SETRANGE",
            "SPOP",
            "SREM",
            "XACK",
            "XADD",
            "XCLAIM",
            "XDEL",
            "XSETID",
            "XTRIM",
            "ZADD",
            "ZINCRBY",
            "ZPOPMAX",
            "ZPOPMIN",
            "ZREM",
            "ZREMRANGEBYLEX",
            "ZREMRANGEBYRANK",
            "ZREMRANGEBYSCORE");

    private KeyCommands() {}

    /** Returns whether the command writes only to the key in its first argument. The name must be in upper case. */
    public static boolean hasOneKey(String name) {
        return ONE_KEY.contains(name);
    }

    /**
     * Returns whether an argument may be a key that the command writes to. Returns true if in doubt.
     *
     * @param index 1 for the first argument after the command name
     */
    public static boolean mayBeKey(String name, int index, long length) {
        return index == 1 || (!hasOneKey(name) && (length <= MAX_GUESSED_KEY_BYTES || isAdditionalKey(name, index)));
    }

    private static boolean isAdditionalKey(String name, int index) {
        return switch (name) {
            case "DEL", "UNLINK", "SORT", "GEORADIUS", "GEORADIUSBYMEMBER" -> true;
            case "MSET", "MSETNX" -> index % 2 == 1;
            case "MSETEX" -> index % 2 == 0;
            case "BITOP", "COPY", "LMOVE", "RENAME", "RENAMENX", "RPOPLPUSH", "SMOVE", "XGROUP" -> index == 2;
            default -> false;
        };
    }

    /**
     * Returns whether the command runs a script, which may change keys that are not among its arguments. The name must
     * be in upper case.
     */
    public static boolean runsScript(String name) {
        return name.equals("EVAL") || name.equals("EVALSHA");
    }
}
