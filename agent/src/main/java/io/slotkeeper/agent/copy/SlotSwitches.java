package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Opens a {@link SlotSwitch} ahead of time, while the keys are still being copied. Otherwise the write pause would also
 * include the connections, the handshakes and one command for each slot. This is only an optimization: a cutover that
 * is not prepared is opened on demand. Runs on the agent's event loop.
 */
public final class SlotSwitches {
    /** How long a prepared cutover is kept: longer than most copies, and shorter than the idle timeouts of networks. */
    private static final long KEPT_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private Optional<Prepared> prepared = Optional.empty();

    private record Prepared(SlotSwitch change, Future<SlotSwitch> open, long expiry) {}

    public SlotSwitches(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Prepares the cutover of slots that are likely to change their owner next. */
    public void prepare(SlotSet slots, Endpoint target) {
        if (prepared.filter(next -> next.change().isOf(slots, target)).isEmpty()) {
            discard();
            SlotSwitch change = create(slots, target);
            prepared = Optional.of(new Prepared(change, change.open(), vertx.setTimer(KEPT_MILLIS, old -> discard())));
        }
    }

    /** Returns a cutover whose two nodes have just replied. The caller must close it. */
    public Future<SlotSwitch> open(SlotSet slots, Endpoint target) {
        boolean ready = prepared.filter(
                        next -> next.change().isOf(slots, target) && next.open().succeeded())
                .isPresent();
        if (!ready) {
            discard();
            return create(slots, target).open();
        }
        // Do not retry after a timeout: paused writes must not wait twice for a hung node.
        return take().orElseThrow()
                .confirm()
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.failedFuture(failure)
                        : create(slots, target).open());
    }

    /** Returns a cutover that is connected only to the source. The caller must close it. */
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
