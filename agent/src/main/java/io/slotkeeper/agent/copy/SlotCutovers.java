package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Opens a {@link SlotCutover} ahead of time, while the keys are still being copied. Otherwise the write pause would also
 * include the connections, the handshakes and one command for each slot. This is only an optimization: a cutover that
 * is not prepared is opened on demand. Runs on the agent's event loop.
 */
public final class SlotCutovers {
    /** How long a prepared cutover is kept: longer than most copies, and shorter than the idle timeouts of networks. */
    private static final long MAX_IDLE_MILLIS = 10_000;

    private final Vertx vertx;
    private final AgentOptions options;
    private Optional<Prepared> prepared = Optional.empty();

    private record Prepared(SlotCutover cutover, Future<SlotCutover> open, long expiryTimer) {}

    public SlotCutovers(Vertx vertx, AgentOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Prepares the cutover of slots that are likely to change their owner next. */
    public void prepare(SlotSet slots, Endpoint target) {
        if (prepared.filter(next -> next.cutover().matches(slots, target)).isEmpty()) {
            discard();
            SlotCutover cutover = create(slots, target);
            prepared = Optional.of(
                    new Prepared(cutover, cutover.open(), vertx.setTimer(MAX_IDLE_MILLIS, old -> discard())));
        }
    }

    /** Returns a cutover whose two nodes have just replied. The caller must close it. */
    public Future<SlotCutover> open(SlotSet slots, Endpoint target) {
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

    /** Returns a cutover that is connected only to the source. The caller must close it. */
    public Future<SlotCutover> openSourceOnly(SlotSet slots, Endpoint target) {
        return create(slots, target).openSourceOnly();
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
