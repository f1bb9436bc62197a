package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.ProcessFiles;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a former primary's unreplicated writes before a sync erases them. It only reads from the node. Runs on the agent's event loop,
 * and does all its work on one worker thread, in order.
 *
 * <pre>
 * the node                                                              action
 * serves as a primary                                                   note its stream, and drop any capture
 * has served, and is fenced or stays paused                             copy the backlog; see {@link BacklogTail}
 * has served, and has restarted                                         copy the end of the AOF; see {@link AofTail}
 * was demoted before its backlog was read, and is past the fork         copy the end of the AOF
 * is a replica or is about to become one, or its replicas lag           read the values; see {@link EntryWriter}
 * has a successor, says the leader                                      keep what that lacks; see {@link Settlement}
 * </pre>
 *
 * <p>In a group, {@code REPLICAOF} waits for the values. In a cluster, gossip demotes the node, and a sync may begin while they are read.
 */
public final class LostWritesSaver {
    private static final Logger LOG = LoggerFactory.getLogger(LostWritesSaver.class);
    private static final Outcome PENDING = Outcome.DONE.withStats(Map.of(AgentCommand.SettleLostWrites.PENDING, 1L));

    /** A connected replica acknowledges its offset every second. */
    private static final long CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(1200);

    private static final long MAX_FENCE_DELAY_MILLIS = 250;

    private final Context loop;
    private final AgentOptions options;
    private final NodeWatch node;
    private final NodeGuard guard;
    private final Records records;

    private Optional<String> served = Optional.empty();

    /** The process that has served; empty if an earlier agent has seen it. */
    private String servedRunId = "";

    private Optional<Capture> capture = Optional.empty();
    private Optional<AgentCommand.SettleLostWrites> fork = Optional.empty();
    private Optional<Future<Outcome>> settlement = Optional.empty();
    private boolean opening;

    public LostWritesSaver(Vertx vertx, AgentOptions options, NodeWatch node, NodeGuard guard) {
        this.loop = vertx.getOrCreateContext();
        this.options = options;
        this.node = node;
        this.guard = guard;
        this.records = new Records(vertx, options);
    }

    public Records records() {
        return records;
    }

    /** Called after every probe. */
    public void onStateRead(NodeState state) {
        if (!options.lostWrites().isOn()
                || state.process() != ProcessState.UP
                || !node.isViewFresh()
                || node.server().isEmpty()) {
            return;
        }
        if (!opening) {
            opening = true;
            records.open(node.server().get()).onSuccess(stream -> served = stream);
        } else if (records.isOpen()) {
            state.nodeState().ifPresent(this::onView);
        }
    }

    private void onView(ReportedNodeState view) {
        boolean primary = view.role() == NodeRole.PRIMARY;
        boolean sameStream = served.equals(Optional.of(view.replicationId()));
        if (primary && !isStopped(view) && !view.slots().isEmpty() && (sameStream || guard.isConfirmedPrimary())) {
            if (capture.isPresent() || !sameStream) {
                reset(Optional.of(view.replicationId()));
            }
            servedRunId = view.runId();
        } else if (served.isPresent() && settlement.isEmpty()) {
            // An earlier process's commands are of no use without its values.
            capture.filter(old -> !old.runId.equals(view.runId()) && old.entries.isEmpty())
                    .ifPresent(old -> capture = Optional.empty());
            if (capture.isEmpty()) {
                capture = begin(view, served.get());
            }
            capture.ifPresent(current -> advance(current, primary));
        }
    }

    private boolean isStopped(ReportedNodeState view) {
        return view.fenced() || guard.isTimerPauseOverdue();
    }

    private Optional<Capture> begin(ReportedNodeState view, String stream) {
        if (view.replicationId().equals(stream)) {
            servedRunId = view.runId();
            return Optional.of(view)
                    .filter(stopped -> view.role() == NodeRole.PRIMARY && isStopped(view))
                    .map(stopped -> copy(view, (server, store) -> BacklogTail.copy(server, store, stream)));
        }
        if (view.runId().equals(servedRunId) || view.synced()) {
            return Optional.empty();
        }
        return Optional.of(copyAof(view, stream, true));
    }

    private Capture copyAof(ReportedNodeState view, String stream, boolean restarted) {
        ServerProcess process = node.server().orElseThrow();
        long received = fork.map(
                        known -> AofTail.offsetIn(known.history(), stream).orElse(-1))
                .orElse(-1L);
        return copy(view, (server, store) -> {
            ProcessFiles files = server.await(() ->
                            node.process().inspect(view.runId(), Optional::of).otherwise(Optional.empty()))
                    .orElseThrow(() -> new IOException("the agent cannot see the files of the server"));
            return AofTail.copy(server, store, files, process, stream, received, restarted);
        });
    }

    private interface Job<T> {
        T run(BlockingNode server, Store store) throws IOException;
    }

    private <T> Future<T> run(Job<T> job) {
        return records.work(store -> {
            try (BlockingNode server = new BlockingNode(loop, options)) {
                return job.run(server, store);
            }
        });
    }

    private Capture copy(ReportedNodeState view, Job<Tail> source) {
        return new Capture(
                view.runId(),
                run((server, store) -> {
                            store.deletePending();
                            return source.run(server, store);
                        })
                        .otherwise(failure -> Tail.unreadable(Records.describe(failure))));
    }

    private void advance(Capture current, boolean primary) {
        if (!primary) {
            readValues(current);
        } else if (!current.rechecked && System.nanoTime() - current.beganNanos > CATCH_UP_NANOS) {
            current.rechecked = true;
            current.tail.onSuccess(tail -> node.readReplication().onSuccess(info -> {
                if (info.lowestAcknowledgedOffset().orElse(0) < tail.end()) {
                    readValues(current);
                }
            }));
        }
    }

    private Future<?> readValues(Capture current) {
        if (current.entries.isEmpty()) {
            String stream = served.orElse("");
            long deadline = System.nanoTime() + options.lostWrites().timeout().toNanos();
            BooleanSupplier inTime = () -> !current.abandoned && System.nanoTime() - deadline < 0;
            current.entries = Optional.of(current.tail
                    .compose(tail -> tail.hasCommands() && !current.abandoned
                            ? run((server, store) ->
                                    new EntryWriter(server, store, tail, stream, inTime).write(current.runId))
                            : Future.succeededFuture(List.<String>of()))
                    .otherwise(failure -> List.of(Records.describe(failure))));
        }
        return current.entries.get();
    }

    /** Returns when a command may start. Never fails. */
    public Future<Void> before(AgentCommand command) {
        if (command instanceof AgentCommand.Release && served.isPresent()) {
            reset(Optional.empty());
        }
        if (command instanceof AgentCommand.Replicate && capture.isPresent()) {
            return TimeLimit.within(loop.owner(), options.lostWrites().timeout().toMillis(), readValues(capture.get()))
                    .transform(ended -> Future.succeededFuture());
        }
        return Future.succeededFuture();
    }

    /**
     * Returns when the commands and values of a cluster primary that was just fenced are read, or after a short time. Gossip demotes the
     * node within milliseconds of the promotion. It then refuses {@code PSYNC}, and begins to sync. Never fails.
     */
    public Future<Void> awaitCapture() {
        if (served.isEmpty()) {
            return Future.succeededFuture();
        }
        Future<?> copied = node.refresh()
                .compose(read -> capture.isPresent() ? readValues(capture.get()).mapEmpty() : Future.succeededFuture());
        return TimeLimit.within(loop.owner(), MAX_FENCE_DELAY_MILLIS, copied)
                .transform(ended -> Future.succeededFuture());
    }

    /** Handles the command without waiting, so the leader repeats it until the result is ready. */
    public Outcome settle(AgentCommand.SettleLostWrites command) {
        if (!records.isOpen()) {
            return PENDING;
        }
        if (served.isEmpty() || served.get().equals(command.successor().replicationId())) {
            return Outcome.DONE;
        }
        // The first successor knows the fork best.
        fork = fork.filter(known -> known.previousReplicationId().equals(served.get()))
                .or(() -> Optional.of(command));
        if (settlement.isEmpty()) {
            node.view().ifPresent(view -> fallBackToAof(view, served.get(), fork.get()));
        }
        settlement = settlement.or(() -> beginSettlement(served.get(), fork.get()));
        Optional<Outcome> result = settlement.filter(Future::isComplete).map(Future::result);
        result.ifPresent(done -> reset(Optional.empty()));
        return result.orElse(PENDING);
    }

    /** Gossip can demote a cluster primary before it is fenced, as when two sites meet again. A replica does not serve its backlog. */
    private void fallBackToAof(ReportedNodeState view, String stream, AgentCommand.SettleLostWrites command) {
        boolean hasLostWrites = view.role() != NodeRole.PRIMARY
                && view.replicationId().equals(stream)
                && command.previousReplicationId().equals(stream)
                && view.offset() > command.successor().forkOffset();
        if (hasLostWrites
                && node.server().isPresent()
                && capture.map(Capture::mayFallBack).orElse(true)) {
            capture = Optional.of(copyAof(view, stream, false));
            capture.get().isFallback = true;
            readValues(capture.get());
        }
    }

    private Optional<Future<Outcome>> beginSettlement(String stream, AgentCommand.SettleLostWrites command) {
        if (capture.isEmpty()) {
            // A partial resync, as after a switchover, proves that the successor has everything.
            return node.view()
                    .filter(ReportedNodeState::linkUp)
                    .map(view -> node.readReplication()
                            .map(info -> info.resumed().replicationId().equals(stream))
                            .otherwise(false)
                            .map(continued -> continued
                                    ? Outcome.DONE
                                    : Settlement.unknown("the server synced before its agent could read it")));
        }
        return capture.filter(Capture::isComplete)
                .map(done -> records.work(store -> new Settlement(store, done.tail.result(), stream, command)
                                .settle(
                                        options.name(),
                                        done.entries.orElseThrow().result()))
                        .compose(outcome -> records.refresh().map(outcome))
                        .otherwise(failure -> Settlement.unknown(Records.describe(failure))));
    }

    private void reset(Optional<String> stream) {
        capture.ifPresent(old -> old.abandoned = true);
        capture = Optional.empty();
        fork = Optional.empty();
        settlement = Optional.empty();
        served = stream;
        records.work(store -> {
                    store.setServed(stream);
                    return null;
                })
                .onFailure(e -> LOG.warn("Lost writes cannot be saved: {}", Records.describe(e)));
    }

    public void stop() {
        capture.ifPresent(old -> old.abandoned = true);
    }

    /**
     * One attempt to save what a process holds of the stream that the node has served. The commands are copied at once, because a replica
     * does not serve its backlog. The values are read only when a failover is likely, because that takes the server's time.
     */
    private static final class Capture {
        final String runId;
        final long beganNanos = System.nanoTime();
        final Future<Tail> tail;

        /** Completes with the reasons why the entries lack writes. Empty until the values are needed. */
        Optional<Future<List<String>>> entries = Optional.empty();

        /** Whether the replicas were asked a moment after the fence if they have caught up. */
        boolean rechecked;

        /** Whether this attempt reads the AOF because the backlog could not be read. */
        boolean isFallback;

        volatile boolean abandoned;

        Capture(String runId, Future<Tail> tail) {
            this.runId = runId;
            this.tail = tail;
        }

        boolean mayFallBack() {
            return !isFallback && tail.succeeded() && tail.result().isUnreadable();
        }

        boolean isComplete() {
            return entries.filter(Future::isComplete).isPresent();
        }
    }
}
