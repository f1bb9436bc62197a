package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.Digests;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.resp.Keyspace;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The queries for a node's condition, and the interpretation of their replies. The rules mirror those that the server
 * applies to its clients. Stateless.
 */
final class ConditionQueries {
    /** The queries that show whether the node accepts writes and new clients. */
    static final List<RedisRequest> OBSTACLES = List.of(
            RedisRequest.of("INFO", "persistence"),
            RedisRequest.of("INFO", "clients"),
            RedisRequest.INFO_MEMORY,
            RedisRequest.INFO_REPLICATION,
            RedisRequest.configGet("stop-writes-on-bgsave-error"),
            RedisRequest.configGet("save"),
            RedisRequest.INFO_KEYSPACE,
            RedisRequest.configGet("bind"),
            RedisRequest.configGet("protected-mode"),
            RedisRequest.configGet("*port"),
            RedisRequest.configGet("*databases"),
            RedisRequest.configGet("proto-max-bulk-len"));

    /** The queries for ACL users and function libraries, which neither replication nor gossip spreads to all nodes. */
    static final List<RedisRequest> LOCAL_CONFIG =
            List.of(RedisRequest.of("ACL", "LIST"), RedisRequest.of("FUNCTION", "LIST", "WITHCODE"));

    /** Long enough to distinguish two versions, and too short to recover a password. */
    private static final int DIGEST_BYTES = 3;

    private static final String NAME = "library_name";
    private static final String CODE = "library_code";
    private static final Pattern KEYS_WITH_TTL = Pattern.compile(",expires=[1-9]");

    private ConditionQueries() {}

    /** Returns what keeps the node from accepting writes or clients, given the replies to {@link #OBSTACLES}. */
    static Optional<WriteObstacle> obstacle(List<NodeReply> replies) {
        if (replies.stream().limit(4).anyMatch(NodeReply::isError)) {
            return Optional.empty();
        }
        InfoReply persistence = replies.get(0).info();
        if (persistence.text("rdb_last_bgsave_status").equals("err")
                && replies.get(4).setting().equals("yes")
                && !replies.get(5).setting().isEmpty()) {
            return Optional.of(WriteObstacle.DUMP_FAILS);
        }
        if (persistence.number("aof_enabled", 0) == 1
                && persistence.text("aof_last_write_status").equals("err")) {
            return Optional.of(WriteObstacle.LOG_FAILS);
        }
        InfoReply clients = replies.get(1).info();
        InfoReply replication = replies.get(3).info();
        long connections = clients.number("connected_clients", 0)
                + clients.number("cluster_connections", 0)
                + replication.number("connected_slaves", 0);
        if (connections >= clients.number("maxclients", Long.MAX_VALUE)) {
            return Optional.of(WriteObstacle.CLIENTS_FULL);
        }
        InfoReply memory = replies.get(2).info();
        long maxMemory = memory.number("maxmemory", 0);
        long counted = memory.number("used_memory", 0) - memory.number("mem_not_counted_for_evict", 0);
        return maxMemory > 0
                        && counted > maxMemory
                        && !canEvict(
                                memory.text("maxmemory_policy"), replies.get(6).text())
                ? Optional.of(WriteObstacle.MEMORY_FULL)
                : Optional.empty();
    }

    /** Returns whether the node has keys that it may evict. A volatile policy evicts only keys with a TTL. */
    private static boolean canEvict(String policy, String keyspace) {
        if (policy.startsWith("volatile-")) {
            return KEYS_WITH_TTL.matcher(keyspace).find();
        }
        return policy.startsWith("allkeys-") && Keyspace.parse(keyspace).keys() > 0;
    }

    /** Returns the {@code repl-backlog-size} from the replies to {@link #OBSTACLES}. */
    static long backlogBytes(List<NodeReply> replies) {
        return replies.get(3).info().number("repl_backlog_size", Long.MAX_VALUE);
    }

    /** Returns the {@code bind} setting from the replies to {@link #OBSTACLES}. */
    static String bind(List<NodeReply> replies) {
        return replies.get(7).setting();
    }

    /** Returns the other settings from those replies that affect which connections are accepted. */
    static String admission(List<NodeReply> replies) {
        return replies.get(8).setting() + new TreeMap<>(replies.get(9).fields());
    }

    /** Returns the settings from those replies that decide which of its primary's commands a replica can apply. */
    static Map<String, String> replicationSettings(List<NodeReply> replies) {
        Map<String, String> settings = new TreeMap<>(replies.get(10).fields());
        settings.putAll(replies.get(11).fields());
        return settings;
    }

    /**
     * Returns a digest per user from the first reply to {@link #LOCAL_CONFIG}; empty if the agent's user may not run
     * {@code ACL LIST}.
     */
    static Optional<Map<String, String>> users(NodeReply reply) {
        // Sort the words, because passwords are listed in the order in which they were added.
        return users(reply, line -> Arrays.stream(line.split(" ", -1)).sorted().collect(Collectors.joining(" ")));
    }

    /** Returns a digest per user of the canonical form of its rules. */
    static Optional<Map<String, String>> userRules(NodeReply reply) {
        return users(reply, AclRules::canonical);
    }

    private static Optional<Map<String, String>> users(NodeReply reply, UnaryOperator<String> normalize) {
        if (reply.isError()) {
            return Optional.empty();
        }
        Map<String, String> users = new TreeMap<>();
        AclRules.usersIn(reply.elements().stream().map(NodeReply::text))
                .forEach((name, rules) -> users.put(name, digest(normalize.apply("user " + name + " " + rules))));
        return Optional.of(users);
    }

    /** Returns a digest per library from the second reply to {@link #LOCAL_CONFIG}; empty before Redis 7.0. */
    static Optional<Map<String, String>> libraries(NodeReply reply) {
        if (reply.isError()) {
            return Optional.empty();
        }
        Map<String, String> libraries = new TreeMap<>();
        for (int i = 0; i < reply.size(); i++) {
            Map<String, String> fields = reply.element(i).fields();
            libraries.put(fields.getOrDefault(NAME, ""), digest(fields.getOrDefault(CODE, "")));
        }
        // Skip the agents' own library: it holds each shard's replication history, so it always differs.
        libraries.remove(HistoryMarker.LIBRARY);
        return Optional.of(libraries);
    }

    private static String digest(String text) {
        return Digests.hex("SHA-256", text).substring(0, 2 * DIGEST_BYTES);
    }
}
