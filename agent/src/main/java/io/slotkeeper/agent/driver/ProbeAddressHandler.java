package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Permit;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;

/** Checks which server replies at another node's address. */
public final class ProbeAddressHandler implements CommandHandler<AgentCommand.ProbeNode> {
    private final Function<AgentCommand.ProbeNode, Future<Presence>> identify;

    /** Creates the handler. The future that {@code identify} returns must never fail. */
    public ProbeAddressHandler(Function<AgentCommand.ProbeNode, Future<Presence>> identify) {
        this.identify = identify;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.ProbeNode command, Permit permit) {
        return identify.apply(command).map(found -> outcome(command.node(), found)
                .withStats(Map.of(Presence.STAT, found.number()))
                .markFresh());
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
