package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.List;

/** Pauses and resumes client writes. One class handles both, because resuming needs to know when the pause expires. */
final class WritePause implements ClientPause {
    /** The maximum wait when resuming a pause that this agent process did not start. */
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;

    /** A reply that takes longer than the pause divided by this number leaves too little of the pause. */
    private static final long LATE_SHARE = 4;

    private final NodeWatch node;
    private final Polling polling;
    private final Guardian guardian;
    private long endsAt = System.nanoTime();
    /** Incremented by every pause and resume command, so that results of earlier commands can be ignored. */
    private long rounds;
    /** Whether a pause has been confirmed to the leader and not yet ended by a command. */
    private boolean reliedOn;

    WritePause(NodeWatch node, Polling polling, Guardian guardian) {
        this.node = node;
        this.polling = polling;
        this.guardian = guardian;
    }

    /**
     * Sends {@code CLIENT PAUSE} and returns the offset that includes every write acknowledged before it. The pause
     * counts only once the node has confirmed it. If a busy node confirms so late that much of the pause is used up,
     * the pause is sent again.
     */
    @Override
    public Future<Outcome> pause(Order.PauseWrites order, Permit permit) {
        rounds++;
        long lastNanos = System.nanoTime() + permit.remainingNanos(order.millis() * 1_000_000);
        return pause(order, rounds, lastNanos);
    }

    private Future<Outcome> pause(Order.PauseWrites order, long round, long lastNanos) {
        long askedNanos = System.nanoTime();
        long nanos = order.millis() * 1_000_000;
        long grace = guardian.pauseGraceNanos();
        String longer = Long.toString(order.millis() + grace / 1_000_000 + Order.PauseWrites.OUTLASTS_MILLIS);
        return node.runAndRead(
                        List.of(NodeRequests.of("CLIENT", "PAUSE", longer, "WRITE"), NodeRequests.INFO_REPLICATION))
                .compose(replies -> {
                    InfoReply info = InfoReply.parse(replies.get(1).text());
                    if (replies.get(0).isError()) {
                        return failed("the node refused to pause writes: "
                                + replies.get(0).error());
                    }
                    if (!info.isPrimary()) {
                        return failed("the node is a replica; only a primary's writes can be paused");
                    }
                    if (round != rounds) {
                        return failed("writes were resumed before the node had confirmed the pause");
                    }
                    if (System.nanoTime() - askedNanos <= nanos / LATE_SHARE) {
                        endsAt = askedNanos + nanos;
                        reliedOn = true;
                        guardian.writesPaused(endsAt, grace, () -> endGrace(round));
                        return Future.succeededFuture(
                                Outcome.doneAt(info.offset()).read());
                    }
                    return System.nanoTime() - lastNanos < 0 ? pause(order, round, lastNanos) : giveUp();
                });
    }

    /**
     * Fails the command. An earlier confirmed pause stays in effect, because it may protect slots that the Raft log has
     * assigned to another shard.
     */
    private Future<Outcome> giveUp() {
        Future<Outcome> tooLate = failed("the node was too busy to pause writes in time");
        return reliedOn ? tooLate : unpause().compose(resumed -> tooLate);
    }

    /** Ends the grace period early. If that fails, the pause expires by itself. */
    private void endGrace(long round) {
        if (round == rounds) {
            node.run(NodeRequests.of("CLIENT", "UNPAUSE"));
        }
    }

    private static Future<Outcome> failed(String why) {
        return Future.succeededFuture(Outcome.failed(why));
    }

    @Override
    public long endsNanos() {
        return endsAt;
    }

    /** Sends {@code CLIENT UNPAUSE}. If the command requires it, first waits until the node has become a replica. */
    @Override
    public Future<Outcome> resume(Order.ResumeWrites order, Permit permit) {
        if (!order.onceReplica()) {
            return unpause();
        }
        long pauseLeft = endsAt - System.nanoTime();
        long wait = permit.remainingNanos(pauseLeft > 0 ? pauseLeft : LONGEST_WAIT_NANOS);
        return polling.until(InfoReply::isReplica, wait)
                .compose(info -> !info.isReplica()
                        ? Future.succeededFuture(
                                Outcome.failed(
                                        "the node is still a primary, so its writes stay paused" + " and will be rejected when the pause expires; send ResumeWrites without waiting to end the pause"))
                        : unpause());
    }

    private Future<Outcome> unpause() {
        rounds++;
        reliedOn = false;
        guardian.writesResumed();
        return node.runAndRead(List.of(NodeRequests.of("CLIENT", "UNPAUSE")))
                .map(replies -> Outcome.ofReplies(replies).read());
    }
}
