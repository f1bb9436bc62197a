package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import java.util.Map;

/** Checks which server replies at another node's address. */
final class LookHandler implements OrderHandler<Order.Look> {
    private final Visitor visitor;

    LookHandler(Visitor visitor) {
        this.visitor = visitor;
    }

    @Override
    public Future<Outcome> handle(Order.Look order, Permit permit) {
        return visitor.visitOften(order.node()).map(found -> outcome(order.node(), found)
                .with(Map.of(Presence.FIGURE, found.number()))
                .read());
    }

    private static Outcome outcome(Endpoint node, Presence found) {
        String address = node.host() + ":" + node.port();
        return switch (found) {
            case ITSELF, SOMEBODY -> Outcome.DONE;
            case ANOTHER -> Outcome.failed("another server answers at " + address);
            case NOBODY -> Outcome.failed(address + " does not answer");
        };
    }
}
