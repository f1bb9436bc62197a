package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The steps of a promotion that depend on the server's mode. The agent calls {@link #prepare}, waits until the node has read the replication
 * stream, checks its promises, and then calls {@link #obstacle} and {@link #execute} in one turn of the event loop.
 */
public interface Promotion {
    /** Waits until the node knows enough to be promoted. Completes with the reason if it does not in time. */
    Future<Optional<String>> prepare(Order.Promote order);

    /** Returns why the node must not be promoted in its last known state, if so. Sends nothing. */
    Optional<String> obstacle(Order.Promote order);

    /**
     * Promotes the node, and reads its state in the same round trip. That state decides the outcome, so that repeating the command is harmless.
     * A replica whose full syncs are blocked gets {@link NodeRequests#MARK_AS_ELECTED} first.
     *
     * @param takeovers must track every command that may promote the node
     * @param stillAllowed must be checked before each further attempt
     */
    Future<Outcome> execute(Order.Promote order, OpenTakeovers takeovers, BooleanSupplier stillAllowed);
}
