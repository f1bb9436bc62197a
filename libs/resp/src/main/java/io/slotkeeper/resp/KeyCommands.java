package io.slotkeeper.resp;

import java.util.Set;

/** Which words of a replicated command are keys. */
public final class KeyCommands {
    /** A longer word counts as a key only where no value stands: values may be larger than the memory of whoever reads. */
    private static final int LONGEST_GUESS = 64 * 1024;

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

    /** Whether a command writes to one key, which is its first word after the name; that in capitals. */
    public static boolean hasOneKey(String name) {
        return ONE_KEY.contains(name);
    }

    /**
     * Whether a word may be a key that its command writes to. In doubt it is.
     *
     * @param index 1 for the first word after the name
     */
    public static boolean mayBeKey(String name, int index, long length) {
        return index == 1 || (!hasOneKey(name) && (length <= LONGEST_GUESS || isFurtherKey(name, index)));
    }

    private static boolean isFurtherKey(String name, int index) {
        return switch (name) {
            case "DEL", "UNLINK", "SORT", "GEORADIUS", "GEORADIUSBYMEMBER" -> true;
            case "MSET", "MSETNX" -> index % 2 == 1;
            case "MSETEX" -> index % 2 == 0;
            case "BITOP", "COPY", "LMOVE", "RENAME", "RENAMENX", "RPOPLPUSH", "SMOVE", "XGROUP" -> index == 2;
            default -> false;
        };
    }

    /** Whether a command, named in capitals, runs a script, which may change keys that none of its words names. */
    public static boolean runsScript(String name) {
        return name.equals("EVAL") || name.equals("EVALSHA");
    }
}
