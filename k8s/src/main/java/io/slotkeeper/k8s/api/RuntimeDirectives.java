package io.slotkeeper.k8s.api;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@code redis.conf} directives that Redis 6.2, 7 and 8 and Valkey can change at runtime with {@code CONFIG SET}.
 *
 * <p>A change to any other directive replaces the pods. So a directive that is missing from this list only costs a
 * rolling update.
 */
public final class RuntimeDirectives {
    /**
     * Maps each directive to its server default. The default is left empty if it differs between servers, or if the
     * agents set another value.
     */
    private static final Map<String, String> SERVER_DEFAULTS = table("""
            acllog-max-len 128
            active-expire-effort 1
            activedefrag
            appendfsync everysec
            appendonly
            auto-aof-rewrite-min-size 67108864
            auto-aof-rewrite-percentage 100
            busy-reply-threshold 5000
            client-output-buffer-limit normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60
            client-query-buffer-limit 1073741824
            hash-max-listpack-entries 512
            hash-max-listpack-value 64
            hash-max-ziplist-entries 512
            hash-max-ziplist-value 64
            hz 10
            latency-monitor-threshold 0
            latency-tracking yes
            lazyfree-lazy-eviction
            lazyfree-lazy-expire
            lazyfree-lazy-server-del
            lazyfree-lazy-user-del
            lazyfree-lazy-user-flush
            lfu-decay-time 1
            lfu-log-factor 10
            list-compress-depth 0
            list-max-listpack-size -2
            list-max-ziplist-size -2
            loglevel notice
            lua-time-limit 5000
            maxclients 10000
            maxmemory 0
            maxmemory-clients 0
            maxmemory-eviction-tenacity 10
            maxmemory-policy noeviction
            maxmemory-samples 5
            no-appendfsync-on-rewrite no
            notify-keyspace-events ""
            proto-max-bulk-len 536870912
            rdbcompression yes
            repl-backlog-size
            repl-backlog-ttl
            repl-timeout 60
            save
            set-max-intset-entries 512
            slowlog-log-slower-than 10000
            slowlog-max-len 128
            stop-writes-on-bgsave-error yes
            stream-node-max-bytes 4096
            stream-node-max-entries 100
            tcp-keepalive 300
            timeout 0
            tracking-table-max-keys 1000000
            zset-max-listpack-entries 128
            zset-max-listpack-value 64
            zset-max-ziplist-entries 128
            zset-max-ziplist-value 64""");

    /** For this directive, {@code CONFIG SET} changes only the client classes that the value lists. */
    private static final String BY_CLASS = "client-output-buffer-limit";

    private static final Pattern PLAIN = Pattern.compile("\"([^\"\\\\]*)\"|'([^'\\\\]*)'|([^\"'\\\\]*)");

    private RuntimeDirectives() {}

    private static Map<String, String> table(String lines) {
        return Arrays.stream(lines.split("\n"))
                .map(line -> (line + " ").split(" ", 2))
                .collect(Collectors.toMap(words -> words[0], words -> words[1].strip()));
    }

    /** Returns whether a directive can be changed at runtime. */
    public static boolean contains(String directive) {
        return SERVER_DEFAULTS.containsKey(directive);
    }

    /** Returns the names of all directives that can be changed at runtime. */
    static Set<String> all() {
        return SERVER_DEFAULTS.keySet();
    }

    /**
     * Returns the value for {@code CONFIG SET} that has the same effect as a restart with the given {@code redis.conf}
     * line.
     *
     * @param argument the argument in {@code redis.conf} syntax; empty if the line has been removed
     * @return empty if only a restart is certain to have that effect
     */
    public static Optional<String> configSetValue(String directive, Optional<String> argument) {
        String serverDefault = SERVER_DEFAULTS.getOrDefault(directive, "");
        if (argument.isEmpty()) {
            return serverDefault.isEmpty() ? Optional.empty() : unquoted(serverDefault);
        }
        return unquoted(argument.get()).map(text -> directive.equals(BY_CLASS) ? serverDefault + " " + text : text);
    }

    /**
     * Removes the quotes around a whole argument. Returns empty for any other quoting, for which the servers have more
     * complex rules.
     */
    private static Optional<String> unquoted(String argument) {
        Matcher plain = PLAIN.matcher(argument.strip());
        if (!plain.matches()) {
            return Optional.empty();
        }
        return Optional.ofNullable(plain.group(1))
                .or(() -> Optional.ofNullable(plain.group(2)))
                .or(() -> Optional.of(plain.group(3)));
    }
}
