package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotCutover;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Performs the cutover: transfers ownership of the copied slots to another node and resumes the paused writes. */
final class CutoverHandler {
    /** The maximum number of polls while waiting for gossip. Each poll takes about a millisecond. */
    private static final int MAX_GOSSIP_POLLS = 1000;

    /**
     * How long to wait for the target to get the higher epoch. The source's writes stay paused meanwhile. Nodes start a
     * handshake within 100 ms.
     */
    private static final long EPOCH_TIMEOUT_NANOS = 600_000_000;

    private static final long EPOCH_POLL_MILLIS = 10;
    /** How long a prepared cutover is kept: longer than most copies, and shorter than the idle timeouts of networks. */
    private static final long MAX_IDLE_MILLIS = 10_000;

    private final Vertx vertx;
    private final NodeWatch node;
    private final CutoverPause pause;
    private final AgentOptions options;
    private Optional<Prepared> prepared = Optional.empty();

    CutoverHandler(Vertx vertx, AgentOptions options, NodeWatch node, CutoverPause pause) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.pause = pause;
    }

    CutoverPause pause() {
        return pause;
    }

    Future<Outcome> handle(SlotCommand.CutOverSlots command, Validity validity) {
        Future<SlotCutover> open = command.sourceOnly()
                ? create(command.slots(), command.target()).openSourceOnly()
                : open(command.slots(), command.target());
        return open.compose(cutover -> execute(cutover, command, validity).eventually(cutover::close))
                .otherwise(e -> Outcome.failed(e.getMessage()));
    }

    private Future<Outcome> execute(SlotCutover cutover, SlotCommand.CutOverSlots command, Validity validity) {
        if (command.sourceOnly()) {
            return validity.requireValid()
                    .compose(permitted ->
                            cutover.sourceLearnsByGossip() ? cutover.unassignOnSource() : cutover.reassignOnSource())
                    .compose(given -> pause.complete(command.slots(), validity));
        }
        return raiseTargetEpoch(cutover, command.target().id(), System.nanoTime() + EPOCH_TIMEOUT_NANOS)
                .compose(higher -> cutover.prepareTarget())
                .compose(queued -> validity.requireValid())
                .compose(permitted -> handOver(cutover, command, validity));
    }

    /**
     * Raises the target's config epoch until it exceeds the source's. Otherwise nodes that know the source's claim
     * would reject the target's claim and correct the target, which would then delete the keys.
     *
     * <p>Two nodes that take a new epoch at the same moment, one to receive slots and one as a new primary, share that
     * epoch until they learn of each other.
     */
    private Future<Void> raiseTargetEpoch(SlotCutover cutover, NodeId target, long deadlineNanos) {
        return node.run(SlotRequests.CLUSTER_INFO).compose(info -> {
            long sourceEpoch = info.info().number("cluster_my_epoch", Long.MAX_VALUE);
            return cutover.raiseEpoch().compose(epoch -> {
                if (epoch > sourceEpoch) {
                    return Future.succeededFuture();
                }
                return System.nanoTime() - deadlineNanos > 0
                        ? Future.failedFuture("the target's config epoch, " + epoch + ", must be above the source's, "
                                + sourceEpoch + "; it will be once the two nodes have exchanged gossip")
                        : meetEachOther(cutover, target)
                                .compose(announced -> vertx.timer(EPOCH_POLL_MILLIS))
                                .compose(tick -> raiseTargetEpoch(cutover, target, deadlineNanos));
            });
        });
    }

    /**
     * Makes the source and the target meet. The node with the lower ID then takes a higher epoch, and the target can
     * take the next one.
     */
    private Future<Void> meetEachOther(SlotCutover cutover, NodeId target) {
        ClusterNodesReply nodes = node.clusterNodes().orElseThrow();
        List<RedisRequest> meetTarget =
                nodes.node(target).map(SlotRequests::meet).stream().toList();
        return cutover.announce(List.of(nodes.myself()))
                .compose(announced -> node.run(meetTarget))
                .mapEmpty();
    }

    /**
     * Transfers the slots, which the Raft log has already assigned to the target. If the target fails at this moment,
     * the source has given up the slots on its own, and keeps their keys.
     */
    private Future<Outcome> handOver(SlotCutover cutover, SlotCommand.CutOverSlots command, Validity validity) {
        Future<Void> taken = cutover.assignOnTarget();
        Future<Void> given = cutover.sourceLearnsByGossip()
                ? taken.compose(owner ->
                                cutover.announce(others(command.target().id())))
                        .compose(announced -> awaitOwnershipLoss(command.slots(), MAX_GOSSIP_POLLS))
                : cutover.reassignOnSource();
        return taken.compose(owner -> given.transform(ended -> resume(cutover, command, validity, ended)));
    }

    /** Completes when the source has learned that it no longer owns the slots. */
    private Future<Void> awaitOwnershipLoss(SlotSet slots, int pollsLeft) {
        return node.refresh().compose(read -> {
            boolean owns = node.is(nodeState ->
                    nodeState.role() == NodeRole.PRIMARY && nodeState.slots().intersects(slots));
            if (!owns) {
                return Future.succeededFuture();
            }
            return pollsLeft == 0
                    ? Future.failedFuture("the node has not learned that slots " + slots + " have a new owner")
                    : vertx.timer(1).compose(tick -> awaitOwnershipLoss(slots, pollsLeft - 1));
        });
    }

    /**
     * Resumes writes: on the target regardless of the result, and on the source only if it now redirects clients to the
     * target.
     */
    private Future<Outcome> resume(
            SlotCutover cutover, SlotCommand.CutOverSlots command, Validity validity, AsyncResult<Void> given) {
        Future<Outcome> resumed =
                given.succeeded() ? pause.complete(command.slots(), validity) : Future.failedFuture(given.cause());
        // If the command is no longer valid, let the target's pause expire, because a newer pause may be in effect.
        Future<Void> unpaused = validity.refusal().isEmpty() ? cutover.unpauseTarget() : Future.succeededFuture();
        return unpaused.compose(open -> cutover.announce(others(command.target().id())))
                .transform(announced -> resumed);
    }

    private List<ClusterNodeLine> others(NodeId owner) {
        return node.clusterNodes()
                .map(nodes -> SlotRequests.otherNodes(nodes, owner))
                .orElse(List.of());
    }

    private record Prepared(SlotCutover cutover, Future<SlotCutover> open, long expiryTimer) {}

    /**
     * Opens a {@link SlotCutover} ahead of time, while the keys are still being copied. Otherwise the write pause would also
     * include the connections, the handshakes and one command for each slot. This is only an optimization: a cutover that
     * is not prepared is opened on demand.
     *
     * @param slots the slots that are likely to change their owner next
     */
    void prepare(SlotSet slots, Endpoint target) {
        if (prepared.filter(next -> next.cutover().matches(slots, target)).isEmpty()) {
            discard();
            SlotCutover cutover = create(slots, target);
            prepared = Optional.of(
                    new Prepared(cutover, cutover.open(), vertx.setTimer(MAX_IDLE_MILLIS, old -> discard())));
        }
    }

    /** Returns a cutover whose two nodes have just replied. The caller must close it. */
    private Future<SlotCutover> open(SlotSet slots, Endpoint target) {
        boolean ready = prepared.filter(next ->
                        next.cutover().matches(slots, target) && next.open().succeeded())
                .isPresent();
        if (!ready) {
            discard();
            return create(slots, target).open();
        }
        // Do not retry after a timeout: paused writes must not wait twice for a hung node.
        return removePrepared()
                .orElseThrow()
                .checkConnections()
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.failedFuture(failure)
                        : create(slots, target).open());
    }

    private SlotCutover create(SlotSet slots, Endpoint target) {
        return new SlotCutover(vertx, options, slots, target);
    }

    private void discard() {
        removePrepared().ifPresent(SlotCutover::close);
    }

    private Optional<SlotCutover> removePrepared() {
        Optional<Prepared> taken = prepared;
        prepared = Optional.empty();
        taken.ifPresent(next -> vertx.cancelTimer(next.expiryTimer()));
        return taken.map(Prepared::cutover);
    }
}
