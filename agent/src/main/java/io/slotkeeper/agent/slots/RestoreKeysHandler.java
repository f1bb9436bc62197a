package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.SlotOrder;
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
public final class RestoreKeysHandler implements OrderHandler<SlotOrder.RestoreKeys> {
    /**
     * A restore is closed if no command has completed for this long. Either the leader has moved on, or a node hangs.
     */
    private static final long STALLED_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final FinishedCopies finished;
    private final Map<SlotSet, Kept> restores = new HashMap<>();

    private record Kept(KeyRestore restore, long timer) {}

    public RestoreKeysHandler(Vertx vertx, AgentOptions options, NodeCommands node, FinishedCopies finished) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.finished = finished;
    }

    @Override
    public Future<Outcome> handle(SlotOrder.RestoreKeys order, Permit permit) {
        SlotSet slots = order.slots();
        Kept known = restores.get(slots);
        if (known != null && known.restore().sendsTo(order.owner())) {
            return answer(slots, known.restore(), known.restore().goOn(order.maxMillis()));
        }
        close(slots);
        KeyRestore restore = new KeyRestore(vertx, options, node, order);
        keep(slots, restore);
        return answer(slots, restore, restore.begin(finished.of(slots, order.copied())));
    }

    private Future<Outcome> answer(SlotSet slots, KeyRestore restore, Future<Integer> turn) {
        return turn.andThen(left -> turnEnded(slots, restore, left.succeeded() && left.result() > 0))
                .map(left -> Outcome.DONE.with(new MoveFigures(0, 0, left, 0).toMap()))
                .recover(Outcome::givenUp);
    }

    private void turnEnded(SlotSet slots, KeyRestore restore, boolean goesOn) {
        Kept known = restores.get(slots);
        if (known == null || !known.restore().equals(restore)) {
            return;
        }
        if (goesOn) {
            finished.lost(slots);
            vertx.cancelTimer(known.timer());
            keep(slots, restore);
        } else {
            close(slots);
        }
    }

    private void keep(SlotSet slots, KeyRestore restore) {
        restores.put(slots, new Kept(restore, vertx.setTimer(STALLED_MILLIS, over -> close(slots))));
    }

    private void close(SlotSet slots) {
        Kept known = restores.remove(slots);
        if (known != null) {
            vertx.cancelTimer(known.timer());
            known.restore().close();
        }
    }
}
