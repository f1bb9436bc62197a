package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Retry;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Sets and lifts the bar that keeps absent replicas from connecting to a primary. A replica connects by a full sync or by a partial
 * resync, so the bar takes these steps:
 *
 * <ol>
 *   <li>It blocks full syncs, and closes the links that have gone silent.
 *   <li>It notes the offset, which no absent replica can exceed, and counts the replicas.
 *   <li>It moves the stream on with a write that changes nothing, and trims the backlog beyond the noted offset.
 *   <li>It checks that no replica has connected since step 2.
 * </ol>
 */
final class ReplicaBarHandler {
    private static final String BACKLOG_SIZE = "repl-backlog-size";
    private static final String MIN_BACKLOG_BYTES = "16384";

    /** A server frees at most 64 blocks of its backlog for each change of the size. */
    private static final int TRIMS_PER_ATTEMPT = 64;

    private static final long TRIM_NANOS = 500_000_000;
    private static final long POLL_MILLIS = 20;
    private static final String PADDING_LIBRARY = "slotkeeper_padding";

    /** Exceeds the smallest backlog and one of its blocks together. */
    private static final int PADDING_BYTES = 64 * 1024;

    private static final RedisRequest INFO_STATS = RedisRequest.of("INFO", "stats");
    private static final Pattern CLIENT =
            Pattern.compile("^id=([0-9]+) addr=\\[?([^ \\]]+)\\]?:[0-9]+ ", Pattern.MULTILINE);

    private final Vertx vertx;
    private final WatchedNode node;
    private final SideConnection writer;

    /** @param writer a connection that may block while writes are paused */
    ReplicaBarHandler(Vertx vertx, WatchedNode node, SideConnection writer) {
        this.vertx = vertx;
        this.node = node;
        this.writer = writer;
    }

    Future<Outcome> bar() {
        return node.refresh().compose(read -> {
            if (node.freshView()
                    .filter(state -> state.role() == NodeRole.PRIMARY && !state.fullSyncBlocked() && !state.fenced())
                    .isEmpty()) {
                return Future.succeededFuture(Outcome.failed("the node is not a primary that accepts writes"));
            }
            return node.runAndRefresh(List.of(
                            RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.BARRED.value()),
                            RedisRequest.INFO_REPLICATION,
                            RedisRequest.of("CLIENT", "LIST", "TYPE", "replica")))
                    .compose(replies -> closeSilentLinks(
                            replies.get(1).info().silentReplicaHosts(),
                            replies.get(2).text()))
                    .compose(closed -> readCounts())
                    .compose(this::trimBacklog);
        });
    }

    /** A link that cannot be told apart by its address stays until {@code repl-timeout}, and the leader tries again. */
    private Future<?> closeSilentLinks(Set<String> hosts, String clients) {
        List<RedisRequest> kills = CLIENT.matcher(clients)
                .results()
                .filter(client -> hosts.contains(client.group(2)))
                .map(client -> RedisRequest.of("CLIENT", "KILL", "ID", client.group(1)))
                .toList();
        return kills.isEmpty() ? Future.succeededFuture() : node.run(kills);
    }

    /** The state of the replicas at one moment. */
    private record Counts(InfoReply replication, long syncs, String backlogSize, SyncGuard guard) {}

    private Future<Counts> readCounts() {
        return node.run(List.of(
                        RedisRequest.MULTI,
                        RedisRequest.INFO_REPLICATION,
                        INFO_STATS,
                        RedisRequest.configGet("repl-*"),
                        RedisRequest.EXEC))
                .compose(replies -> {
                    NodeReply all = replies.getLast();
                    if (all.isError()) {
                        return Future.failedFuture("the node refused: " + all.error());
                    }
                    InfoReply stats = all.element(1).info();
                    Map<String, String> settings = all.element(2).fields();
                    return Future.succeededFuture(new Counts(
                            all.element(0).info(),
                            stats.number("sync_full", 0) + stats.number("sync_partial_ok", 0),
                            settings.getOrDefault(BACKLOG_SIZE, ""),
                            SyncGuard.parse(settings.getOrDefault(SyncGuard.SETTING, ""))));
                });
    }

    private Future<Outcome> trimBacklog(Counts before) {
        long deadline = System.nanoTime() + TRIM_NANOS;
        // Redis 6.2 has no functions, and relies on the clients' writes. The result shows in the backlog, so no reply
        // is needed.
        writer.run(padding()).eventually(writer::close);
        return Retry.until(
                () -> node.run(trim(before.backlogSize))
                        .compose(trimmed -> readCounts())
                        .map(after -> check(before, after, deadline)),
                () -> vertx.timer(POLL_MILLIS));
    }

    private static Optional<Outcome> check(Counts before, Counts after, long deadlineNanos) {
        if (after.syncs != before.syncs
                || after.guard != SyncGuard.BARRED
                || !after.replication.text("master_replid").equals(before.replication.text("master_replid"))) {
            return Optional.of(Outcome.failed("the node's replication has changed meanwhile"));
        }
        // A replica asks for the byte after its offset.
        if (after.replication.number("repl_backlog_first_byte_offset", 0) > before.replication.offset() + 1) {
            return Optional.of(Outcome.DONE.withStats(
                    Map.of(AgentCommand.BarReplicas.CONNECTED, (long) before.replication.acknowledgingReplicas())));
        }
        return System.nanoTime() - deadlineNanos > 0
                ? Optional.of(Outcome.failed("the backlog could not be trimmed"))
                : Optional.empty();
    }

    private static List<RedisRequest> padding() {
        String code = "#!lua name=" + PADDING_LIBRARY + "\nredis.register_function('" + PADDING_LIBRARY
                + "', function() end)" + " ".repeat(PADDING_BYTES);
        return List.of(
                RedisRequest.MULTI,
                RedisRequest.of("FUNCTION", "LOAD", "REPLACE", code),
                RedisRequest.of("FUNCTION", "DELETE", PADDING_LIBRARY),
                RedisRequest.EXEC);
    }

    /** The transaction restores the size even if the agent dies. */
    private static List<RedisRequest> trim(String size) {
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.MULTI));
        for (int i = 0; i < TRIMS_PER_ATTEMPT && !size.isEmpty(); i++) {
            requests.add(RedisRequest.configSet(BACKLOG_SIZE, MIN_BACKLOG_BYTES));
            requests.add(RedisRequest.configSet(BACKLOG_SIZE, size));
        }
        requests.add(RedisRequest.EXEC);
        return requests;
    }

    /** The guard stays closed until the agent finds that the node may serve full syncs. */
    Future<Outcome> lift() {
        return node.refresh()
                .compose(read -> node.freshView()
                                .filter(state -> state.syncGuard() == SyncGuard.BARRED)
                                .isEmpty()
                        ? Future.succeededFuture(Outcome.DONE_FRESH)
                        : node.runAndRefresh(
                                        List.of(RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.FENCED.value())))
                                .map(replies -> Outcome.ofReplies(replies).markFresh()));
    }
}
