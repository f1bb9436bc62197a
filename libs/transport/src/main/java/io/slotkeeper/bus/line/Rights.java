package io.slotkeeper.bus.line;

import io.slotkeeper.core.protocol.AddressNames;

/** What the process at the other end of a line may do. */
enum Rights {
    /** Of a coordinator, and of everybody where nobody has a certificate. */
    ALL,
    /** To report, and to take orders and leases. */
    OF_AGENT;

    boolean allow(LineFrame frame) {
        return this == ALL
                || switch (frame.kind()) {
                    case SERVES, SERVES_NO -> AddressNames.isServedByAgents(frame.address());
                    case MESSAGE -> AddressNames.isToldByAgents(frame.address());
                    case QUESTION -> false;
                    case GREETING, ANSWER, FAILURE, NOBODY, ALIVE -> true;
                };
    }
}
