package io.slotkeeper.client;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies Redis commands by name, in upper or lower case. For adapters; applications do not need this class. */
public final class CommandNames {
    /** The commands that only read data, in upper case. */
    public static final Set<String> READS = words("""
            DBSIZE DUMP EXISTS EXPIRETIME KEYS OBJECT PEXPIRETIME PTTL RANDOMKEY SCAN SORT_RO TOUCH TTL TYPE
            BITCOUNT BITFIELD_RO BITPOS GET GETBIT GETRANGE LCS MGET PFCOUNT STRLEN SUBSTR
            HEXISTS HEXPIRETIME HGET HGETALL HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS
            LINDEX LLEN LPOS LRANGE
            SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SRANDMEMBER SSCAN SUNION
            ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK
            ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION
            GEODIST GEOHASH GEOPOS GEORADIUSBYMEMBER_RO GEORADIUS_RO GEOSEARCH
            XINFO XLEN XPENDING XRANGE XREAD XREVRANGE EVALSHA_RO EVAL_RO FCALL_RO
            VCARD VDIM VEMB VGETATTR VINFO VLINKS VRANDMEMBER VSIM
            JSON.ARRINDEX JSON.ARRLEN JSON.GET JSON.MGET JSON.OBJKEYS JSON.OBJLEN JSON.STRLEN JSON.TYPE
            FT.AGGREGATE FT.EXPLAIN FT.INFO FT.SEARCH FT.SPELLCHECK FT.SUGGET FT.SUGLEN FT.TAGVALS
            TS.GET TS.INFO TS.MGET TS.MRANGE TS.MREVRANGE TS.QUERYINDEX TS.RANGE TS.REVRANGE
            BF.CARD BF.EXISTS BF.INFO BF.MEXISTS CF.COUNT CF.EXISTS CF.INFO CF.MEXISTS CMS.INFO CMS.QUERY
            TOPK.INFO TOPK.LIST TOPK.QUERY TDIGEST.CDF TDIGEST.INFO TDIGEST.MAX TDIGEST.MIN TDIGEST.QUANTILE
            """);

    /** The commands that concern the connection or one server. Replication does not preserve their effects. */
    private static final Set<String> WITHOUT_DATA = words("""
            ASKING AUTH CLIENT ECHO HELLO PING QUIT READONLY READWRITE RESET SELECT
            DISCARD MULTI UNWATCH WATCH WAIT WAITAOF
            PSUBSCRIBE PUBLISH PUBSUB PUNSUBSCRIBE SPUBLISH SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE UNSUBSCRIBE
            ACL BGREWRITEAOF BGSAVE CLUSTER COMMAND COMMANDLOG CONFIG DEBUG FAILOVER INFO LASTSAVE LATENCY LOLWUT MEMORY
            MODULE MONITOR REPLICAOF ROLE SAVE SCRIPT SHUTDOWN SLAVEOF SLOWLOG TIME
            """);

    /**
     * Common writes that never block. The list only saves a question: {@link BlockingCommands} asks the server
     * about every other write.
     */
    static final Set<String> NON_BLOCKING_WRITES = words("""
            APPEND BITFIELD BITOP COPY DECR DECRBY DEL EVAL EVALSHA EXEC EXPIRE EXPIREAT FCALL FLUSHALL FLUSHDB
            FUNCTION GEOADD GEORADIUS GEORADIUSBYMEMBER GEOSEARCHSTORE GETDEL GETEX GETSET HDEL HEXPIRE HEXPIREAT
            HGETDEL HGETEX HINCRBY HINCRBYFLOAT HMSET HPERSIST HPEXPIRE HPEXPIREAT HSET HSETEX HSETNX INCR INCRBY
            INCRBYFLOAT LINSERT LMOVE LMPOP LPOP LPUSH LPUSHX LREM LSET LTRIM MIGRATE MOVE MSET MSETNX PERSIST PEXPIRE
            PEXPIREAT PFADD PFMERGE PSETEX RENAME RENAMENX RESTORE RPOP RPOPLPUSH RPUSH RPUSHX SADD SDIFFSTORE SET
            SETBIT SETEX SETNX SETRANGE SINTERSTORE SMOVE SORT SPOP SREM SUNIONSTORE SWAPDB UNLINK XACK XADD
            XAUTOCLAIM XCLAIM XDEL XGROUP XSETID XTRIM ZADD ZDIFFSTORE ZINCRBY ZINTERSTORE ZMPOP ZPOPMAX ZPOPMIN
            ZRANGESTORE ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZUNIONSTORE
            """);

    /** The names that Redis and Valkey give to blocking commands, such as BLPOP, BLMOVEM, BRPOP and BZMPOP. */
    private static final Pattern BLOCKING = Pattern.compile("B[LRZ][A-Z]+|XREAD(GROUP)?|WAIT(AOF)?");

    private CommandNames() {}

    /** Returns whether a command may change data. Scripts, functions and unknown commands count as writes. */
    public static boolean isWrite(String command) {
        String name = command.toUpperCase(Locale.ROOT);
        return !READS.contains(name) && !WITHOUT_DATA.contains(name);
    }

    /** Returns whether a command has the name of a blocking command. {@link WriteConfirmer#mayBlock} also knows the others. */
    public static boolean mayBlock(String command) {
        return BLOCKING.matcher(command.toUpperCase(Locale.ROOT)).matches();
    }

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }
}
