package io.slotkeeper.simulation.comparison;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The fields of {@code INFO}, interpreted as an agent interprets them. */
record Info(Map<String, String> fields) {
    private static final Pattern REPLICA = Pattern.compile("slave\\d+");
    private static final long NEVER_UP_SECONDS = 1_000_000_000;

    static Info of(String text) {
        Map<String, String> fields = new HashMap<>();
        text.lines().forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
            }
        });
        return new Info(fields);
    }

    private boolean isReplica() {
        return fields.get("role").equals("slave");
    }

    private long number(String name, long otherwise) {
        return fields.containsKey(name) ? Long.parseLong(fields.get(name)) : otherwise;
    }

    /** Returns the port of a replica's primary; empty on a primary. */
    Optional<String> primaryPort() {
        return Optional.ofNullable(fields.get("master_port"));
    }

    boolean isLoading() {
        return number("loading", 0) != 0;
    }

    ServerState.Replicas replicas() {
        return isReplica()
                ? new ServerState.Replicas(0, 0)
                : new ServerState.Replicas(replicas("online"), replicas("wait_bgsave") + replicas("send_bulk"));
    }

    private long replicas(String state) {
        return fields.entrySet().stream()
                .filter(field -> REPLICA.matcher(field.getKey()).matches()
                        && field.getValue().contains("state=" + state))
                .count();
    }

    ServerState.Link link() {
        boolean up = isReplica() && fields.get("master_link_status").equals("up");
        long down = number("master_link_down_since_seconds", -1);
        boolean wasUp = down >= 0 && down < NEVER_UP_SECONDS;
        boolean copying = isReplica() && number("master_sync_in_progress", 0) != 0;
        return new ServerState.Link(up, isReplica() && !copying && (up || wasUp), copying);
    }

    ServerState.History history() {
        String former = fields.get("master_replid2");
        return new ServerState.History(
                fields.get("run_id"),
                fields.get("master_replid"),
                former.chars().allMatch(c -> c == '0') ? "" : former,
                offset());
    }

    /**
     * Returns the replication offset. A Redis 6.2 replica that has given up on a partial resync reports a
     * {@code slave_repl_offset} of 1, whatever data it holds.
     */
    private long offset() {
        boolean own = !isReplica() || (fields.get("redis_version").startsWith("6.") && fields.containsKey("db0"));
        return number(own ? "master_repl_offset" : "slave_repl_offset", 0);
    }

    /** Returns whether the AOF is being rewritten and does not hold the data yet, as after a full sync. */
    boolean isRewriting() {
        return number("aof_rewrite_in_progress", 0) + number("aof_rewrite_scheduled", 0) > 0;
    }
}
