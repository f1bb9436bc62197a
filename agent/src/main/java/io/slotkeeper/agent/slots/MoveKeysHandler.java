package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.slots.KeyLister.SlotKeyCount;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Moves keys out of the node until none is left or the command's time or key limit is reached. When no key is left, it
 * waits until a replica has received the deletions. Otherwise a promoted replica could hold old values of keys that
 * clients have since changed on the target.
 */
public final class MoveKeysHandler {
    private final NodeCommands node;
    private final KeyMover.Source source;

    /**
     * @param watch is notified before the node is blocked for a long time
     */
    public MoveKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, NodeWatch watch) {
        this.source = new KeyMover.Source(vertx, options, node, watch, new BatchSize(), new FailedBatches());
        this.node = node;
    }

    public Future<Outcome> handle(SlotCommand.MoveKeys command, Validity validity) {
        return node.run(SlotRequests.count(command.slots()))
                .map(counts -> new KeyMover(source, command, validity, SlotKeyCount.of(command.slots(), counts)))
                .compose(mover -> move(command, mover), Outcome::fromFailure);
    }

    private Future<Outcome> move(SlotCommand.MoveKeys command, KeyMover mover) {
        return mover.run()
                .compose(problem -> problem.isEmpty() ? countRemaining(command, mover) : failed(problem, mover));
    }

    private static Future<Outcome> failed(String problem, KeyMover mover) {
        return Future.succeededFuture(
                Outcome.failed(problem).withStats(mover.stats(1).toMap()));
    }

    private Future<Outcome> countRemaining(SlotCommand.MoveKeys command, KeyMover mover) {
        return node.run(SlotRequests.count(command.slots())).compose(replies -> {
            Optional<NodeReply> refused =
                    replies.stream().filter(NodeReply::isError).findFirst();
            if (refused.isPresent()) {
                return failed(
                        "the remaining keys cannot be counted: " + refused.get().error(), mover);
            }
            long left = replies.stream().mapToLong(reply -> reply.number()).sum();
            if (left == 0) {
                // Keys of failed batches may never be reported as moved: they may have expired, or arrived before the
                // interruption.
                source.failed().forget(command.slots());
            }
            MoveStats stats = mover.stats(left);
            return left > 0
                    ? Future.succeededFuture(Outcome.DONE.withStats(stats.toMap()))
                    : confirmEmpty(command.slots()).map(outcome -> outcome.withStats(stats.toMap()));
        });
    }

    private Future<Outcome> confirmEmpty(SlotSet slots) {
        return OtherDatabases.count(source.watch(), slots)
                .compose(others -> others.keys() == 0 ? awaitReplica() : otherDatabasesFailure(others));
    }

    private static Future<Outcome> otherDatabasesFailure(OtherDatabases others) {
        String reason = "slots " + others.slots().abbreviated()
                + " have keys in databases other than 0, which only a manual MIGRATE can move to the target";
        return Future.succeededFuture(Outcome.failed(MoveProblem.OTHER_DATABASES.message(reason)));
    }

    private Future<Outcome> awaitReplica() {
        return node.info("replication")
                .compose(info -> info.hasReplicas()
                        ? ReplicaConfirmation.await(node, info.offset())
                        : Future.succeededFuture(true))
                .map(confirmed -> confirmed
                        ? Outcome.DONE
                        : Outcome.failed(
                                "no replica of the source has acknowledged the removal of the moved keys within "
                                        + ReplicaConfirmation.TIMEOUT_MILLIS + " ms"));
    }
}
