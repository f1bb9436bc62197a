package io.slotkeeper.client.jedis;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandFlagsRegistry.CommandFlag;
import redis.clients.jedis.StaticCommandFlagsRegistry;

/** Recognizes the commands that change nothing. An unknown command counts as a write. */
final class ReadOnlyCommands {
    /** The read-only commands for Jedis before 7.1, which does not know the flags of commands. */
    static final Set<String> BUILT_IN = Set.of("""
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
            """.strip().split("\\s+", -1));

    /** Commands that change nothing but lack the read-only flag, which Redis gives only to commands that read data. */
    private static final Set<String> HARMLESS = Set.of("PING", "ECHO", "INFO", "TIME");

    private ReadOnlyCommands() {}

    static boolean contains(CommandArguments command) {
        String name = nameOf(command);
        return HARMLESS.contains(name)
                || (JedisVersion.HAS_COMMAND_FLAGS ? Flags.isReadOnly(command) : BUILT_IN.contains(name));
    }

    /** Returns the command's name in upper case. */
    static String nameOf(CommandArguments command) {
        return new String(command.getCommand().getRaw(), StandardCharsets.UTF_8).toUpperCase(Locale.ROOT);
    }

    /** Loads only with Jedis 7.1 and later. */
    private static final class Flags {
        static boolean isReadOnly(CommandArguments command) {
            return StaticCommandFlagsRegistry.registry().getFlags(command).contains(CommandFlag.READONLY);
        }
    }
}
