package io.slotkeeper.bus.line;

import io.slotkeeper.core.protocol.AddressNames;

/** The frames that the remote process of a control connection may send. */
enum RemotePermissions {
    /** All frames. Applies to coordinators, and to every process if mutual TLS is off. */
    ALL,
    /** Only the frames that an agent needs to send heartbeats and to receive commands and leases. */
    AGENT;

    boolean allows(ControlFrame frame) {
        return this == ALL
                || switch (frame.kind()) {
                    case SERVES, SERVES_NO -> AddressNames.isServedByAgents(frame.address());
                    case MESSAGE -> AddressNames.isOpenToAgents(frame.address());
                    case QUESTION -> false;
                    case GREETING, ANSWER, FAILURE, NO_HANDLER, ALIVE -> true;
                };
    }
}
