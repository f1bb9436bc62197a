package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotCutover;
import io.slotkeeper.agent.copy.SlotCutovers;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Performs the cutover: transfers ownership of the copied slots to another node and resumes the paused writes. */
final class CutoverHandler implements CommandHandler<SlotCommand.CutOverSlots> {
    /** The maximum number of polls while waiting for gossip. Each poll takes about a millisecond. */
    private static final int MAX_GOSSIP_POLLS = 1000;

    /**
     * How long to wait for the target to get the higher epoch. The source's writes stay paused meanwhile. Nodes start a
     * handshake within 100 ms.
     */
    private static final long EPOCH_TIMEOUT_NANOS = 600_000_000;

    private static final long EPOCH_POLL_MILLIS = 10;
    private static final RedisRequest CLUSTER_INFO = RedisRequest.of("CLUSTER", "INFO");

    private final Vertx vertx;
    private final SlotCutovers cutovers;
    private final NodeWatch node;
    private final CutoverPause pause;

    CutoverHandler(Vertx vertx, SlotCutovers cutovers, NodeWatch node, CutoverPause pause) {
        this.vertx = vertx;
        this.cutovers = cutovers;
        this.node = node;
        this.pause = pause;
    }

    @Override
    public Future<Outcome> handle(SlotCommand.CutOverSlots command, Validity validity) {
        Future<SlotCutover> open = command.sourceOnly()
                ? cutovers.openSourceOnly(command.slots(), command.target())
                : cutovers.open(command.slots(), command.target());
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
        return node.run(CLUSTER_INFO).compose(info -> {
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
}
