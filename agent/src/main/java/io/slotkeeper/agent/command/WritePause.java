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

/** Pauses and resumes the clients' writes. One class, since resuming must know when the pause ends by itself. */
final class WritePause implements ClientPause {
    /** For a pause that this agent process did not begin. */
    private static final long LONGEST_WAIT_NANOS = 1_000_000_000;

    /** An answer that takes a larger part of the pause than one in so many leaves too little of it. */
    private static final long LATE_SHARE = 4;

    private final NodeWatch node;
    private final Polling polling;
    private final Guardian guardian;
    private long endsAt = System.nanoTime();
    /** Grows with every order to pause or to go on: what was asked for an earlier one counts no more. */
    private long rounds;
    /** A pause was confirmed, and nobody has ordered its end. */
    private boolean reliedOn;

    WritePause(NodeWatch node, Polling polling, Guardian guardian) {
        this.node = node;
        this.polling = polling;
        this.guardian = guardian;
    }

    /**
     * {@code CLIENT PAUSE}, and the offset that holds every write acknowledged before it. Nobody relies on it before the node has
     * confirmed it. A busy node does so late; when that took much of the time it is asked once more.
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
                        return failed("writes were told to go on before the node had confirmed that they wait");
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

    /** An earlier pause goes on: it may stand for slots that the log has given away. */
    private Future<Outcome> giveUp() {
        Future<Outcome> tooLate = failed("the node was too busy to pause writes in time");
        return reliedOn ? tooLate : unpause().compose(resumed -> tooLate);
    }

    /** If that fails, the pause ends by itself. */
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

    /** {@code CLIENT UNPAUSE}, on demand not before the node has become a replica. */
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
                                        "the node is a primary still, so its writes stay paused"
                                                + ", and are refused when the pause is over; order ResumeWrites without waiting to end it"))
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
