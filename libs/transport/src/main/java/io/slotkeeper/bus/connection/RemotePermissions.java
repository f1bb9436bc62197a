package io.slotkeeper.bus.connection;

import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentScope;
import java.util.Optional;

/**
 * The frames that the remote process of a control connection may send.
 *
 * @param agent whether it may only send heartbeats, and receive commands and leases
 * @param scope the further limits of an agent whose certificate names a group
 */
record RemotePermissions(boolean agent, Optional<AgentScope> scope) {
    /** All frames. Applies to coordinators, and to every process if mutual TLS is off. */
    static final RemotePermissions ALL = new RemotePermissions(false, Optional.empty());

    boolean allows(ControlFrame frame) {
        String address = frame.address();
        return !agent
                || switch (frame.kind()) {
                    case SERVES, SERVES_NO ->
                        scope.map(own -> own.mayServe(address)).orElseGet(() -> AddressNames.isServedByAgents(address));
                    // Only the listener of a series knows the scope, and can check the content.
                    case MESSAGE ->
                        scope.isPresent()
                                ? address.equals(AddressNames.HEARTBEATS) && frame.number() != 0
                                : AddressNames.isOpenToAgents(address);
                    case QUESTION -> false;
                    case GREETING, ANSWER, FAILURE, NO_HANDLER, ALIVE -> true;
                };
    }
}
