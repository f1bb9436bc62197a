package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Permit;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Pauses and resumes client writes. One class handles both, because resuming needs to know when the pause expires. */
final class WritePause implements ClientPause {
    /** The maximum wait when resuming a pause that this agent process did not start. */
    private static final long MAX_WAIT_NANOS = 1_000_000_000;

    /** A reply that takes longer than the pause divided by this number leaves too little of the pause. */
    private static final long LATE_REPLY_DIVISOR = 4;

    private static final List<Request> UNPAUSE = List.of(NodeRequests.of("CLIENT", "UNPAUSE"));

    private final NodeWatch node;
    private final ReplicationPoller poller;
    private final WriteGuard writeGuard;
    private long endsAt = System.nanoTime();
    /** Incremented by every pause and resume command, so that results of earlier commands can be ignored. */
    private long generation;
    /** Whether a pause has been confirmed to the leader and not yet ended by a command. */
    private boolean confirmed;
    /** Whether the server may have a pause that nothing tracks: one from an earlier agent, or from a failed command. */
    private boolean mayLinger = true;

    private int unanswered;

    WritePause(NodeWatch node, ReplicationPoller poller, WriteGuard writeGuard) {
        this.node = node;
        this.poller = poller;
        this.writeGuard = writeGuard;
    }

    /**
     * Sends {@code CLIENT PAUSE} and returns the offset that includes every write acknowledged before it. The pause
     * counts only once the node has confirmed it. If a busy node confirms so late that much of the pause is used up,
     * the pause is sent again.
     */
    @Override
    public Future<Outcome> pause(AgentCommand.PauseWrites command, Permit permit) {
        generation++;
        long deadlineNanos = System.nanoTime() + permit.remainingNanos(command.millis() * 1_000_000);
        long pauseGeneration = generation;
        mayLinger = false;
        unanswered++;
        return pause(command, pauseGeneration, deadlineNanos).andThen(ended -> {
            unanswered--;
            mayLinger |= pauseGeneration == generation && !isActive();
        });
    }

    private Future<Outcome> pause(AgentCommand.PauseWrites command, long pauseGeneration, long deadlineNanos) {
        long sentNanos = System.nanoTime();
        long nanos = command.millis() * 1_000_000;
        long grace = writeGuard.pauseGraceNanos();
        String serverPauseMillis =
                Long.toString(command.millis() + grace / 1_000_000 + AgentCommand.PauseWrites.SERVER_MARGIN_MILLIS);
        List<Request> requests = new ArrayList<>(
                List.of(NodeRequests.of("CLIENT", "PAUSE", serverPauseMillis, "WRITE"), NodeRequests.INFO_REPLICATION));
        if (couldOverwriteSuccessor()) {
            requests.add(NodeRequests.configSet(SyncGuard.SETTING, SyncGuard.FENCED.value()));
        }
        return node.runAndRefresh(requests).compose(replies -> {
            InfoReply info = InfoReply.parse(replies.get(1).text());
            if (replies.get(0).isError()) {
                return failed(
                        "the node refused to pause writes: " + replies.get(0).error());
            }
            if (!info.isPrimary()) {
                return failed("the node is a replica; only a primary's writes can be paused");
            }
            if (pauseGeneration != generation) {
                return failed("writes were resumed before the node had confirmed the pause");
            }
            if (System.nanoTime() - sentNanos <= nanos / LATE_REPLY_DIVISOR) {
                endsAt = sentNanos + nanos;
                confirmed = true;
                writeGuard.onWritesPaused(endsAt, grace, () -> endGrace(pauseGeneration));
                return Future.succeededFuture(Outcome.doneAt(info.offset()).markFresh());
            }
            return System.nanoTime() - deadlineNanos < 0
                    ? pause(command, pauseGeneration, deadlineNanos)
                    : failTooLate();
        });
    }

    /**
     * A standalone successor that restarts with a {@code replicaof} line asks its predecessor for a full sync. The view
     * must be fresh, or the new guard could replace that of a process which has just restarted.
     */
    private boolean couldOverwriteSuccessor() {
        return node.isViewFresh()
                && node.state()
                        .nodeState()
                        .filter(nodeState -> nodeState.isStandalone() && !nodeState.fullSyncBlocked())
                        .isPresent();
    }

    /** Returns whether a pause has been sent, and has neither failed, ended nor expired. */
    boolean isActive() {
        return unanswered > 0 || (confirmed && System.nanoTime() - endsAt < 0);
    }

    /**
     * Fails the command. An earlier confirmed pause stays in effect, because it may protect slots that the Raft log has
     * assigned to another shard.
     */
    private Future<Outcome> failTooLate() {
        Future<Outcome> tooLate = failed("the node was too busy to pause writes in time");
        return confirmed ? tooLate : unpause().compose(resumed -> tooLate);
    }

    /** Ends the grace period early. */
    private void endGrace(long pauseGeneration) {
        if (pauseGeneration == generation) {
            trackUnpause(node.run(UNPAUSE));
        }
    }

    /**
     * Ends an untracked pause of a managed standalone server, which would never expire. A primary stays paused until it
     * is fenced or has a lease, because a replica may have been promoted.
     */
    void endLingeringPause(ReportedNodeState nodeState) {
        if (confirmed && !isActive()) {
            // A fence that precedes the deadline leaves the pause in place.
            confirmed = false;
            mayLinger = true;
        }
        if (mayLinger && (nodeState.role() == NodeRole.REPLICA || nodeState.fenced() || writeGuard.isLeased())) {
            mayLinger = false;
            trackUnpause(node.run(UNPAUSE));
        }
    }

    private Future<List<NodeReply>> trackUnpause(Future<List<NodeReply>> replies) {
        long sentGeneration = generation;
        return replies.andThen(result -> mayLinger |= sentGeneration == generation
                && (result.failed() || result.result().get(0).isError("BUSY")));
    }

    private static Future<Outcome> failed(String reason) {
        return Future.succeededFuture(Outcome.failed(reason));
    }

    @Override
    public long endsNanos() {
        return endsAt;
    }

    /** Sends {@code CLIENT UNPAUSE}. If the command requires it, first waits until the node has become a replica. */
    @Override
    public Future<Outcome> resume(AgentCommand.ResumeWrites command, Permit permit) {
        if (!command.afterDemotion()) {
            return unpause();
        }
        long pauseLeft = endsAt - System.nanoTime();
        long wait = permit.remainingNanos(pauseLeft > 0 ? pauseLeft : MAX_WAIT_NANOS);
        return poller.until(InfoReply::isReplica, wait)
                .compose(info -> !info.isReplica()
                        ? Future.succeededFuture(
                                Outcome.failed(
                                        "the node is still a primary, so its writes stay paused"
                                                + " and will be rejected when the pause expires; send ResumeWrites without waiting to end the pause"))
                        : unpause());
    }

    private Future<Outcome> unpause() {
        generation++;
        confirmed = false;
        writeGuard.onWritesResumed();
        return trackUnpause(node.runAndRefresh(UNPAUSE))
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }
}
