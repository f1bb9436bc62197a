package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TimerRequests;
import io.slotkeeper.core.agent.PauseKeeper;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Pauses and resumes client writes, as its {@link PauseKeeper} decides. The node is fenced if a pause expires before writes are resumed. */
public record WritePause(NodeWatch node, ReplicationPoller poller, PauseKeeper pauses) {
    /** The maximum wait when resuming a pause that this agent process did not start. */
    private static final long MAX_WAIT_NANOS = 1_000_000_000;

    /**
     * Sends {@code CLIENT PAUSE} and returns the offset that includes every write acknowledged before it. The pause
     * counts only once the node has confirmed it. If a busy node confirms so late that much of the pause is used up,
     * the pause is sent again.
     */
    public Future<Outcome> pause(AgentCommand.PauseWrites command, Validity validity) {
        return pause(command, false, validity);
    }

    public Future<Outcome> pauseForSwitchover(AgentCommand.PauseWrites command, Validity validity) {
        return pause(command, true, validity);
    }

    private Future<Outcome> pause(AgentCommand.PauseWrites command, boolean switchover, Validity validity) {
        long deadlineNanos = System.nanoTime() + validity.remainingNanos(command.millis() * 1_000_000);
        long generation = pauses.beginCommand();
        return pause(command, switchover, generation, deadlineNanos).andThen(ended -> pauses.endCommand(generation));
    }

    private Future<Outcome> pause(
            AgentCommand.PauseWrites command, boolean switchover, long generation, long deadlineNanos) {
        PauseKeeper.Attempt attempt = pauses.attempt(generation, command.millis(), switchover);
        List<RedisRequest> requests = new ArrayList<>(List.of(
                RedisRequest.of("CLIENT", "PAUSE", Long.toString(attempt.serverMillis()), "WRITE"),
                RedisRequest.INFO_REPLICATION));
        if (attempt.blocksFullSyncs()) {
            requests.add(RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.FENCED.value()));
        }
        return node.runAndRefresh(requests).compose(replies -> {
            InfoReply info = replies.get(1).info();
            if (replies.get(0).isError()) {
                return failed(
                        "the node refused to pause writes: " + replies.get(0).error());
            }
            if (!info.isPrimary()) {
                return failed("the node is a replica; only a primary's writes can be paused");
            }
            return switch (pauses.onConfirmed(attempt)) {
                case PAUSED ->
                    Future.succeededFuture(Outcome.doneAt(info.offset()).markFresh());
                case SUPERSEDED -> failed("writes were resumed before the node had confirmed the pause");
                case LATE ->
                    System.nanoTime() - deadlineNanos < 0
                            ? pause(command, switchover, generation, deadlineNanos)
                            : failTooLate();
            };
        });
    }

    /**
     * Fails the command. An earlier confirmed pause stays in effect, because it may protect slots that the Raft log has
     * assigned to another shard.
     */
    private Future<Outcome> failTooLate() {
        Future<Outcome> tooLate = failed("the node was too busy to pause writes in time");
        return pauses.isConfirmed() ? tooLate : unpause().compose(resumed -> tooLate);
    }

    private static Future<Outcome> failed(String reason) {
        return Future.succeededFuture(Outcome.failed(reason));
    }

    /** Returns the {@link System#nanoTime()} at which the last confirmed pause expires. */
    public long endsNanos() {
        return pauses.endsNanos();
    }

    /** Sends {@code CLIENT UNPAUSE}. If the command requires it, first waits until the node has become a replica. */
    public Future<Outcome> resume(AgentCommand.ResumeWrites command, Validity validity) {
        if (!command.afterDemotion()) {
            return unpause();
        }
        long pauseLeft = pauses.endsNanos() - System.nanoTime();
        long wait = validity.remainingNanos(pauseLeft > 0 ? pauseLeft : MAX_WAIT_NANOS);
        return poller.until(InfoReply::isReplica, wait)
                .compose(info -> !info.isReplica()
                        ? Future.succeededFuture(
                                Outcome.failed(
                                        "the node is still a primary, so its writes stay paused"
                                                + " and will be rejected when the pause expires; send ResumeWrites without waiting to end the pause"))
                        : unpause());
    }

    /** {@code CLIENT UNPAUSE} would also end the pause of an expired lease timer, so the agent's guard resumes writes after one. */
    private Future<Outcome> unpause() {
        Runnable onFailure = pauses.resume();
        return node.run(TimerRequests.STATISTICS)
                .compose(statistics -> node.runAndRefresh(
                        TimerRequests.expiredIn(statistics) == 0 && !pauses.isActive()
                                ? List.of(RedisRequest.UNPAUSE)
                                : List.of()))
                .andThen(result -> {
                    if (result.failed() || result.result().stream().anyMatch(reply -> reply.isError("BUSY"))) {
                        onFailure.run();
                    }
                })
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }
}
