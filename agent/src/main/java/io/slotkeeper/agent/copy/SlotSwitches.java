package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Opens a {@link SlotSwitch} while its keys are still being copied: afterwards writes would wait for connections, handshakes and a command for
 * each slot. Nothing depends on that; a switch that is not ready is opened when it is needed. All on the agent's event loop.
 */
public final class SlotSwitches {
    /** Longer than most copies, and shorter than a network takes to forget an idle connection. */
    private static final long KEPT_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private Optional<Prepared> prepared = Optional.empty();

    private record Prepared(SlotSwitch change, Future<SlotSwitch> open, long expiry) {}

    public SlotSwitches(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** These slots are likely to be the next that change their owner. */
    public void prepare(SlotSet slots, Endpoint target) {
        if (prepared.filter(next -> next.change().isOf(slots, target)).isEmpty()) {
            discard();
            SlotSwitch change = create(slots, target);
            prepared = Optional.of(new Prepared(change, change.open(), vertx.setTimer(KEPT_MILLIS, old -> discard())));
        }
    }

    /** A switch whose two nodes have just answered; the caller closes it. */
    public Future<SlotSwitch> open(SlotSet slots, Endpoint target) {
        boolean ready = prepared.filter(
                        next -> next.change().isOf(slots, target) && next.open().succeeded())
                .isPresent();
        if (!ready) {
            discard();
            return create(slots, target).open();
        }
        // Writes must not wait twice for a node that hangs.
        return take().orElseThrow()
                .confirm()
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.failedFuture(failure)
                        : create(slots, target).open());
    }

    /** A switch without its target; the caller closes it. */
    public Future<SlotSwitch> openAlone(SlotSet slots, Endpoint target) {
        return create(slots, target).openAlone();
    }

    private SlotSwitch create(SlotSet slots, Endpoint target) {
        return new SlotSwitch(vertx, options, slots, target);
    }

    private void discard() {
        take().ifPresent(SlotSwitch::close);
    }

    private Optional<SlotSwitch> take() {
        Optional<Prepared> taken = prepared;
        prepared = Optional.empty();
        taken.ifPresent(next -> vertx.cancelTimer(next.expiry()));
        return taken.map(Prepared::change);
    }
}
