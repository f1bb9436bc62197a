package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a {@link KeyRestore} for each slot batch from one command to the next.
 *
 * <p>An owner that has received only some of its lost keys looks like an owner whose clients have deleted the rest. The
 * first command therefore only detects the loss. Both the agent and the leader record the loss before any key is sent,
 * so either of them may be replaced afterwards.
 */
public final class RestoreKeysHandler {
    /**
     * A restore is closed if no command has completed for this long. Either the leader has moved on, or a node hangs.
     */
    private static final long IDLE_TIMEOUT_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final FinishedCopies finished;
    private final Map<SlotSet, ActiveRestore> restores = new HashMap<>();

    private record ActiveRestore(KeyRestore restore, long timer) {}

    public RestoreKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, FinishedCopies finished) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.finished = finished;
    }

    public Future<Outcome> handle(SlotCommand.RestoreKeys command) {
        SlotSet slots = command.slots();
        ActiveRestore active = restores.get(slots);
        if (active != null && active.restore().sendsTo(command.owner())) {
            return toOutcome(slots, active.restore(), active.restore().restoreFor(command.maxMillis()));
        }
        close(slots);
        KeyRestore restore = new KeyRestore(vertx, options, node, command);
        keepAlive(slots, restore);
        return toOutcome(slots, restore, restore.begin(finished.completionPoint(slots, command.copyEnd())));
    }

    private Future<Outcome> toOutcome(SlotSet slots, KeyRestore restore, Future<Integer> run) {
        return run.andThen(left -> onRunEnded(slots, restore, left.succeeded() && left.result() > 0))
                .map(left -> Outcome.DONE.withStats(new MoveStats(0, 0, left, 0).toMap()))
                .recover(Outcome::fromFailure);
    }

    private void onRunEnded(SlotSet slots, KeyRestore restore, boolean hasMore) {
        ActiveRestore active = restores.get(slots);
        if (active == null || !active.restore().equals(restore)) {
            return;
        }
        if (hasMore) {
            finished.markKeysLost(slots);
            vertx.cancelTimer(active.timer());
            keepAlive(slots, restore);
        } else {
            close(slots);
        }
    }

    private void keepAlive(SlotSet slots, KeyRestore restore) {
        restores.put(slots, new ActiveRestore(restore, vertx.setTimer(IDLE_TIMEOUT_MILLIS, over -> close(slots))));
    }

    private void close(SlotSet slots) {
        ActiveRestore active = restores.remove(slots);
        if (active != null) {
            vertx.cancelTimer(active.timer());
            active.restore().close();
        }
    }
}
