package io.slotkeeper.agent.history;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.agent.process.OrderlyExits;
import io.slotkeeper.core.protocol.FileReport;
import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what the node's files prove about its data. That needs an agent that sees the server's process, and may read its
 * files. Runs on the agent's event loop.
 */
final class FileWatch {
    /** Reads the settings of the AOF. */
    static final RedisRequest SETTINGS = RedisRequest.configGet("*append*");

    /** The name of a process whose files the agent cannot see. No later process lists it. */
    private static final String UNSEEN = "unseen";

    private static final Logger LOG = LoggerFactory.getLogger(FileWatch.class);

    private final NodeWatch node;
    private final Inspected<String, OrderlyExits> orderlyExits = new Inspected<>(new OrderlyExits(UNSEEN, List.of()));
    private final Inspected<AofState, Optional<AofEnd>> aofEnd = new Inspected<>(Optional.empty());

    private record AofState(String runId, long bytes, ReplicationHistory history) {}

    FileWatch(NodeWatch node) {
        this.node = node;
    }

    /**
     * Returns the report about a process. Never fails.
     *
     * @param ownDeletions the keys that the process has expired or evicted, read before {@code persistence}
     * @param settings the reply to {@link #SETTINGS}
     * @param atRest the history in the node's data, if the node receives no writes
     */
    Future<FileReport> read(
            InfoReply server,
            InfoReply persistence,
            long ownDeletions,
            Map<String, String> settings,
            Optional<ReplicationHistory> atRest) {
        Optional<ServerProcess> known =
                node.server().filter(process -> process.runId().equals(server.text("run_id")));
        if (known.isEmpty()) {
            return Future.succeededFuture(FileReport.UNKNOWN);
        }
        ServerProcess process = known.get();
        boolean hasAof = persistence.number("aof_enabled", 0) == 1;
        Future<OrderlyExits> exits = orderlyExits.of(
                process.runId(),
                process,
                files -> OrderlyExits.of(files, process.directory(), process.logFile(), hasAof));
        Future<Optional<AofEnd>> end = atRest.filter(history -> history.last().isPresent() && isCurrent(persistence))
                .map(history -> readEnd(process, persistence, settings, history))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
        boolean syncsEveryWrite = isCurrent(persistence)
                && "always".equals(settings.get("appendfsync"))
                && "no".equals(settings.get("no-appendfsync-on-rewrite"));
        return Future.all(exits, end)
                .map(both -> new FileReport(
                        exits.result().current(),
                        syncsEveryWrite,
                        exits.result().predecessors(),
                        end.result().map(counted -> counted.withoutOwnDeletions(ownDeletions))));
    }

    /** After a full sync, or when it is turned on, the AOF lacks the data until a rewrite has succeeded. */
    private static boolean isCurrent(InfoReply persistence) {
        return persistence.number("aof_enabled", 0) == 1
                && persistence.number("aof_rewrite_in_progress", 1) == 0
                && persistence.number("aof_rewrite_scheduled", 1) == 0
                && persistence.text("aof_last_bgrewrite_status").equals("ok")
                && persistence.text("aof_last_write_status").equals("ok");
    }

    private Future<Optional<AofEnd>> readEnd(
            ServerProcess process, InfoReply persistence, Map<String, String> settings, ReplicationHistory history) {
        if (persistence.number("aof_buffer_length", 1) > 0) {
            return Future.succeededFuture(Optional.empty());
        }
        String manifest = AofReader.manifestOf(process, settings);
        long bytes = persistence.number("aof_current_size", Long.MAX_VALUE);
        return aofEnd.of(
                new AofState(process.runId(), bytes, history),
                process,
                files -> AofReader.endAfter(files.resolve(manifest), HistoryMarker.code(history), bytes));
    }

    /** The result of an inspection, which is repeated only when its key changes. */
    private final class Inspected<K, V> {
        private final V unknown;
        private Optional<K> key = Optional.empty();
        private Future<V> result;

        Inspected(V unknown) {
            this.unknown = unknown;
            this.result = Future.succeededFuture(unknown);
        }

        Future<V> of(K current, ServerProcess process, NodeProcess.Inspection<V> inspection) {
            if (!key.equals(Optional.of(current))) {
                key = Optional.of(current);
                result = node.process()
                        .inspect(process.runId(), inspection)
                        .onFailure(e -> LOG.debug("Cannot read the node's files", e))
                        .otherwise(unknown);
            }
            return result;
        }
    }
}
