package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Permit;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import java.util.Map;

/** Checks which server replies at another node's address. */
final class ProbeAddressHandler implements CommandHandler<AgentCommand.ProbeNode> {
    private final NodeAddressProbe addressProbe;

    ProbeAddressHandler(NodeAddressProbe addressProbe) {
        this.addressProbe = addressProbe;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.ProbeNode command, Permit permit) {
        return addressProbe.identifyRepeatedly(command.node()).map(found -> outcome(command.node(), found)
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
