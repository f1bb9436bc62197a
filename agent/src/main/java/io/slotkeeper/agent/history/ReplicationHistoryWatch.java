package io.slotkeeper.agent.history;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.StaleReplica;
import io.slotkeeper.core.agent.DataTracker;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the replication history of the node's data, and writes a position marker into a primary's data twice per second
 * while the data changes.
 *
 * <p>The marker is the code of a function library that does nothing. It is not a key, so clients that count, list or
 * flush keys never see it, yet it is part of every full sync, RDB and AOF.
 *
 * <p>Uses a separate connection, because writing the marker blocks while writes are paused. Runs on the agent's event
 * loop.
 */
public final class ReplicationHistoryWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationHistoryWatch.class);
    private static final long CHECK_INTERVAL_NANOS = 1_000_000_000;
    private static final List<RedisRequest> QUERIES = List.of(
            RedisRequest.INFO_SERVER,
            RedisRequest.INFO_REPLICATION,
            RedisRequest.of("INFO", "stats"),
            RedisRequest.of("INFO", "persistence"),
            RedisRequest.of("FUNCTION", "LIST", "LIBRARYNAME", HistoryMarker.LIBRARY, "WITHCODE"),
            FileWatch.SETTINGS);

    private final String agent;
    private final NodeCommands node;
    private final ReplicationLinkDiagnosis linkDiagnosis;
    private final FileWatch files;
    private final Consumer<DataReport> listener;
    private final DataTracker dataTracker = new DataTracker();
    private boolean checking;
    private boolean diagnosing;
    /** The reason why a replica receives nothing from its primary; empty if replication works. */
    private String linkProblem = "";

    private long lastCheckNanos = System.nanoTime() - CHECK_INTERVAL_NANOS;
    /** The node's {@code rdb_changes_since_last_save} right after the last marker was written. */
    private long changesAtLastMarker = -1;

    private long aofRewrites;
    private int connectedReplicas;

    /**
     * Creates the watch without sending anything.
     *
     * @param listener receives a report at least once per second, and whenever the process or the replication history
     *     changes
     */
    public ReplicationHistoryWatch(
            Vertx vertx, AgentOptions options, NodeWatch watched, Consumer<DataReport> listener) {
        this.files = new FileWatch(watched);
        this.agent = options.name();
        this.node = new SideConnection(vertx, options);
        this.linkDiagnosis = new ReplicationLinkDiagnosis(vertx, options, watched.settings());
        this.listener = listener;
    }

    /** Called after every probe, when the node's state may have changed. */
    public void onStateRead(NodeState state) {
        state.nodeState().ifPresent(dataTracker::onProbe);
        if (state.process() == ProcessState.UP && !checking) {
            state.nodeState().ifPresent(this::checkIfDue);
        }
    }

    /** Passes a command that is about to be executed to {@link DataTracker#onCommand}. */
    public void onCommand(GuardedCommand command) {
        dataTracker.onCommand(command.command(), command.guard().epoch());
    }

    /** Returns what is known about the node's data. */
    public DataTracker dataTracker() {
        return dataTracker;
    }

    private void checkIfDue(ReportedNodeState nodeState) {
        long now = System.nanoTime();
        if (dataTracker.isDue(nodeState, now - lastCheckNanos)) {
            checking = true;
            lastCheckNanos = now;
            check(nodeState)
                    .onComplete(done -> checking = false)
                    .onFailure(e -> LOG.debug("Failed to read the node's replication history", e));
        }
    }

    private Future<Void> check(ReportedNodeState nodeState) {
        return StaleReplica.runEvenIfStale(node, QUERIES).compose(replies -> {
            if (replies.subList(0, 4).stream().anyMatch(NodeReply::isError)) {
                return Future.succeededFuture();
            }
            InfoReply server = replies.get(0).info();
            InfoReply reported = replies.get(1).info();
            InfoReply replication = reported.isParked()
                    ? reported.asPrimary(nodeState.replicationId(), nodeState.resumePoint())
                    : reported;
            if (!server.text("run_id").equals(nodeState.runId())) {
                // The two connections lead to different processes, so one of them is about to break.
                return Future.succeededFuture();
            }
            InfoReply stats = replies.get(2).info();
            InfoReply persistence = replies.get(3).info();
            Optional<ReplicationHistory> history = parseHistory(replies.get(4));
            DataReport read = report(server, replication, history);
            diagnoseLink(replication, server.number("uptime_in_seconds", 0));
            return files.read(
                            server,
                            persistence,
                            dataTracker.hasSynced()
                                    ? 0
                                    : stats.number("expired_keys", 0) + stats.number("evicted_keys", 0),
                            replies.get(5).fields(),
                            history.filter(any -> DataTracker.isAtRest(nodeState, read)))
                    .compose(known -> onRead(nodeState, read.withFiles(known), replication, persistence));
        });
    }

    private Future<Void> onRead(
            ReportedNodeState nodeState, DataReport report, InfoReply replication, InfoReply persistence) {
        long changes = persistence.number("rdb_changes_since_last_save", 0);
        // A save resets the count of changes.
        dataTracker.onChangeCount(changes + (persistence.number("rdb_last_save_time", 0) << 30));
        publish(report, replication);
        // A rewrite moves the marker into the base of an AOF, where nothing shows what follows it. A full sync causes a
        // rewrite.
        long rewrites = persistence.number("aof_rewrites", 0);
        int replicas = replication.responsiveReplicas();
        if (rewrites != aofRewrites || replicas > connectedReplicas) {
            changesAtLastMarker = -1;
        }
        aofRewrites = rewrites;
        connectedReplicas = replicas;
        boolean due = report.history().isPresent()
                && (changes != changesAtLastMarker || dataTracker.isUnmarked())
                && dataTracker.mayWriteMarker(nodeState)
                && replication.isPrimary();
        return due ? writeMarker(report, replication, changes) : Future.succeededFuture();
    }

    private void diagnoseLink(InfoReply replication, long uptimeSeconds) {
        if (!ReplicationLinkDiagnosis.isDue(replication, uptimeSeconds)) {
            linkProblem = "";
        } else if (!diagnosing) {
            diagnosing = true;
            linkDiagnosis
                    .diagnose(node, replication)
                    .onSuccess(found -> linkProblem = found)
                    .onFailure(e -> LOG.debug("Failed to diagnose the link to the primary", e))
                    .onComplete(done -> diagnosing = false);
        }
    }

    /**
     * Parses the replication history. Returns empty if the server is too old for functions or denies the agent access
     * to them.
     */
    private static Optional<ReplicationHistory> parseHistory(NodeReply libraries) {
        if (libraries.isError()) {
            return Optional.empty();
        }
        return Optional.of(
                libraries.size() == 0
                        ? ReplicationHistory.NONE
                        : ReplicationHistory.parse(libraries.element(0).fields().getOrDefault("library_code", "")));
    }

    private void publish(DataReport report, InfoReply replication) {
        if (dataTracker
                .newest()
                .filter(before -> before.runId().equals(report.runId()))
                .isEmpty()) {
            changesAtLastMarker = -1;
        }
        listener.accept(dataTracker.onDataRead(report, replication.offset()));
    }

    private Future<Void> writeMarker(DataReport report, InfoReply replication, long changes) {
        ReplicationHistory next = dataTracker.nextHistory(replication.text("master_replid"), replication.offset());
        List<String> words = HistoryMarker.command(next);
        return node.run(RedisRequest.of(words.get(0), words.subList(1, words.size())))
                .map(reply -> {
                    if (reply.isError()) {
                        // The marker can fail like any other write, for example when memory is full. The next check
                        // retries.

                        LOG.debug("The node rejected the replication history marker: {}", reply.error());
                    } else {
                        changesAtLastMarker = changes + 1;
                        publish(report.withHistory(next), replication);
                    }
                    return null;
                });
    }

    private DataReport report(InfoReply server, InfoReply replication, Optional<ReplicationHistory> history) {
        return new DataReport(
                        agent,
                        server.text("run_id"),
                        replication.text("master_replid"),
                        history,
                        server.number("uptime_in_seconds", 0),
                        replication.isPrimary() || replication.linkUp()
                                ? -1
                                : Math.max(0, replication.linkDownSeconds()),
                        Math.max(0, replication.resumed().offset() - 1),
                        linkProblem)
                .withPreviousReplicationId(replication.resumed().replicationId());
    }
}
