package io.slotkeeper.agent.lineage;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.StaleReplica;
import io.slotkeeper.core.lease.DataMemory;
import io.slotkeeper.core.lease.LineageNote;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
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
public final class DataWatch {
    private static final Logger LOG = LoggerFactory.getLogger(DataWatch.class);
    private static final long ROUND_NANOS = 1_000_000_000;
    private static final List<Request> QUESTIONS = List.of(
            NodeRequests.INFO_SERVER,
            NodeRequests.INFO_REPLICATION,
            NodeRequests.of("INFO", "persistence"),
            NodeRequests.of("FUNCTION", "LIST", "LIBRARYNAME", LineageNote.LIBRARY, "WITHCODE"));

    private final String agent;
    private final NodeCommands node;
    private final LinkExamination links;
    private final Consumer<DataReport> listener;
    private final DataMemory memory = new DataMemory();
    private boolean asking;
    private boolean examining;
    /** The reason why a replica receives nothing from its primary; empty if replication works. */
    private String linkTrouble = "";

    private long askedNanos = System.nanoTime() - ROUND_NANOS;
    /** The node's {@code rdb_changes_since_last_save} right after the last marker was written. */
    private long notedChanges = -1;

    /**
     * Creates the watch without sending anything.
     *
     * @param listener receives a report at least once per second, and whenever the process or the replication history
     *     changes
     */
    public DataWatch(Vertx vertx, AgentOptions options, Consumer<DataReport> listener) {
        this.agent = options.name();
        this.node = new SideConnection(vertx, options);
        this.links = new LinkExamination(vertx, options);
        this.listener = listener;
    }

    /** Called after every probe, when the node's state may have changed. */
    public void stateRead(NodeState state) {
        state.view().ifPresent(memory::seen);
        if (state.process() == ProcessState.UP && !asking) {
            state.view().ifPresent(this::lookInTime);
        }
    }

    /** Passes a command that is about to be executed to {@link DataMemory#ordered}. */
    public void ordered(GuardedOrder command) {
        memory.ordered(command.order(), command.guard().epoch());
    }

    /** Returns what is known about the node's data. */
    public DataMemory memory() {
        return memory;
    }

    private void lookInTime(NodeView view) {
        long now = System.nanoTime();
        if (memory.isDue(view, now - askedNanos)) {
            asking = true;
            askedNanos = now;
            look(view).onComplete(done -> asking = false).onFailure(e -> LOG.debug("Failed to read the node's replication history", e));
        }
    }

    private Future<Void> look(NodeView view) {
        return ask().compose(replies -> {
            if (replies.subList(0, 3).stream().anyMatch(NodeReply::isError)) {
                return Future.succeededFuture();
            }
            InfoReply server = InfoReply.parse(replies.get(0).text());
            InfoReply replication = InfoReply.parse(replies.get(1).text());
            if (!server.text("run_id").equals(view.runId())) {
                // The two connections lead to different processes, so one of them is about to break.
                return Future.succeededFuture();
            }
            long changes = InfoReply.parse(replies.get(2).text()).number("rdb_changes_since_last_save", 0);
            Optional<Lineage> lineage = lineage(replies.get(3));
            take(report(server, replication, lineage), replication);
            examineLink(replication, server.number("uptime_in_seconds", 0));
            boolean due = lineage.isPresent()
                    && (changes != notedChanges || memory.isUnmarked())
                    && DataMemory.mayNote(view)
                    && replication.isPrimary();
            return due ? note(server, replication, changes) : Future.succeededFuture();
        });
    }

    private Future<List<NodeReply>> ask() {
        return node.run(QUESTIONS)
                .compose(replies -> StaleReplica.hasRefused(replies)
                        ? StaleReplica.run(node, QUESTIONS)
                        : Future.succeededFuture(replies));
    }

    private void examineLink(InfoReply replication, long uptimeSeconds) {
        if (!LinkExamination.isDue(replication, uptimeSeconds)) {
            linkTrouble = "";
        } else if (!examining) {
            examining = true;
            links.examine(node, replication)
                    .onSuccess(found -> linkTrouble = found)
                    .onFailure(e -> LOG.debug("Failed to diagnose the link to the primary", e))
                    .onComplete(done -> examining = false);
        }
    }

    /**
     * Parses the replication history. Returns empty if the server is too old for functions or denies the agent access
     * to them.
     */
    private static Optional<Lineage> lineage(NodeReply libraries) {
        if (libraries.isError()) {
            return Optional.empty();
        }
        return Optional.of(
                libraries.size() == 0
                        ? Lineage.NONE
                        : Lineage.parse(libraries.element(0).fields().getOrDefault("library_code", "")));
    }

    private void take(DataReport report, InfoReply replication) {
        if (memory.newest()
                .filter(before -> before.runId().equals(report.runId()))
                .isEmpty()) {
            notedChanges = -1;
        }
        listener.accept(memory.told(report, replication.offset()));
    }

    private Future<Void> note(InfoReply server, InfoReply replication, long changes) {
        Lineage next = memory.next(replication.text("master_replid"), replication.offset());
        List<String> words = LineageNote.command(next);
        return node.run(List.of(NodeRequests.of(words.get(0), words.subList(1, words.size()))))
                .map(replies -> {
                    if (replies.get(0).isError()) {
                        // The marker can fail like any other write, for example when memory is full. The next check
                        // retries.
                        LOG.debug(
                                "The node rejected the replication history marker: {}",
                                replies.get(0).error());
                    } else {
                        notedChanges = changes + 1;
                        take(report(server, replication, Optional.of(next)), replication);
                    }
                    return null;
                });
    }

    private DataReport report(InfoReply server, InfoReply replication, Optional<Lineage> lineage) {
        return new DataReport(
                agent,
                server.text("run_id"),
                replication.text("master_replid"),
                lineage,
                server.number("uptime_in_seconds", 0),
                replication.isPrimary() || replication.linkUp() ? -1 : Math.max(0, replication.linkDownSeconds()),
                Math.max(0, replication.resumed().offset() - 1),
                linkTrouble);
    }
}
