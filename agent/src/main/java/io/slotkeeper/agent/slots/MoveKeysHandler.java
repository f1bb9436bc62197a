package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.KeyLister.Holding;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Moves keys out of the node until none is left or the command's time or key limit is reached. When no key is left, it
 * waits until a replica has received the deletions. Otherwise a promoted replica could hold old values of keys that
 * clients have since changed on the target.
 */
public final class MoveKeysHandler implements OrderHandler<SlotOrder.MoveKeys> {
    private final NodeCommands node;
    private final KeyMover.Source source;

    /**
     * @param watch is notified before the node is blocked for a long time
     */
    public MoveKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, NodeWatch watch) {
        this.source = new KeyMover.Source(vertx, options, node, watch, new BatchSize(), new FailedBatches());
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.MoveKeys order, Permit permit) {
        return node.run(SlotCommands.count(order.slots()))
                .map(counts -> new KeyMover(source, order, permit, Holding.of(order.slots(), counts)))
                .compose(mover -> move(order, mover), Outcome::givenUp);
    }

    private Future<Outcome> move(SlotOrder.MoveKeys order, KeyMover mover) {
        return mover.run().compose(problem -> problem.isEmpty() ? count(order, mover) : failed(problem, mover));
    }

    private static Future<Outcome> failed(String problem, KeyMover mover) {
        return Future.succeededFuture(
                Outcome.failed(problem).with(mover.figures(1).toMap()));
    }

    private Future<Outcome> count(SlotOrder.MoveKeys order, KeyMover mover) {
        return node.run(SlotCommands.count(order.slots())).compose(replies -> {
            Optional<NodeReply> refused =
                    replies.stream().filter(NodeReply::isError).findFirst();
            if (refused.isPresent()) {
                return failed(
                        "the remaining keys cannot be counted: " + refused.get().error(),
                        mover);
            }
            long left = replies.stream().mapToLong(reply -> reply.number()).sum();
            if (left == 0) {
                // Keys of failed batches may never be reported as moved: they may have expired, or arrived before the
                // interruption.
                source.failed().forget(order.slots());
            }
            MoveFigures figures = mover.figures(left);
            return left > 0
                    ? Future.succeededFuture(Outcome.DONE.with(figures.toMap()))
                    : confirmEmpty(order.slots()).map(outcome -> outcome.with(figures.toMap()));
        });
    }

    private Future<Outcome> confirmEmpty(SlotSet slots) {
        return OtherDatabases.count(source.watch(), slots)
                .compose(others -> others.keys() == 0 ? confirm() : leftBehind(others));
    }

    private static Future<Outcome> leftBehind(OtherDatabases others) {
        String why = "slots " + others.slots() + " have keys in databases other than 0, which only a manual MIGRATE can move to the target";
        return Future.succeededFuture(Outcome.failed(MoveProblem.OTHER_DATABASES.say(why)));
    }

    private Future<Outcome> confirm() {
        return node.run(NodeRequests.INFO_REPLICATION)
                .map(reply -> InfoReply.parse(reply.text()))
                .compose(info -> info.hasReplicas()
                        ? ReplicaConfirmation.await(node, info.offset())
                        : Future.succeededFuture(true))
                .map(confirmed -> confirmed
                        ? Outcome.DONE
                        : Outcome.failed("no replica of the source has acknowledged the removal of the moved keys within " + ReplicaConfirmation.WITHIN_MILLIS + " ms"));
    }
}
