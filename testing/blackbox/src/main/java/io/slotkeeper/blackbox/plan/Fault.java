package io.slotkeeper.blackbox.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Every fault, with its class and the parts that it can hit. Clients reach every host that has power. */
public enum Fault {
    /** SIGKILL. */
    KILL(FaultClass.EXITS, Part.values()),
    /** SIGKILL, and an immediate start. */
    RESTART(FaultClass.EXITS, Part.values()),
    /** SIGTERM. */
    STOP(FaultClass.EXITS, Part.values()),
    /** SIGKILL; the process returns with an empty disk. */
    LOSE_DISK(FaultClass.EXITS, Part.SERVER, Part.COORDINATOR),
    /** SIGKILL after 0.4 s without the link to one other server, so that the survivors have different data. */
    LAG_AND_KILL(FaultClass.EXITS, Part.SERVER),

    /** SIGSTOP. */
    FREEZE(FaultClass.SILENT, Part.values()),
    /** The host exchanges no packet with other hosts. */
    ISOLATE(FaultClass.SILENT, Part.SERVER, Part.COORDINATOR),
    /** The agent exchanges no packet with other hosts, but its server does. */
    ISOLATE_AGENT(FaultClass.SILENT, Part.AGENT),
    /** The host sends no reset, and loses the file data that it has not synced. */
    POWER_CUT(FaultClass.SILENT, Part.SERVER, Part.COORDINATOR),

    /** The host receives nothing from other hosts. */
    DROP_INBOUND(FaultClass.PARTIAL, Part.SERVER, Part.COORDINATOR),
    /** Other hosts receive nothing from the host. */
    DROP_OUTBOUND(FaultClass.PARTIAL, Part.SERVER, Part.COORDINATOR),
    /** The target loses its link to one other host. */
    CUT_LINK(FaultClass.PARTIAL, Part.values()),
    /** The host loses its links to the servers' hosts. */
    CUT_FROM_SERVERS(FaultClass.PARTIAL, Part.SERVER, Part.COORDINATOR),
    /** The target loses its links to the coordinators. */
    CUT_FROM_COORDINATORS(FaultClass.PARTIAL, Part.values()),
    /** Connections from other hosts to a server or coordinator are reset; so are those of an agent to other hosts. */
    REJECT(FaultClass.PARTIAL, Part.values()),
    /** The agent's connections to its healthy server are reset. */
    HIDE_BY_REJECT(FaultClass.PARTIAL, Part.SERVER, Part.AGENT),
    /** The agent's packets to its healthy server are dropped. */
    HIDE_BY_DROP(FaultClass.PARTIAL, Part.SERVER, Part.AGENT);

    private final FaultClass faultClass;
    private final Set<Part> parts;

    Fault(FaultClass faultClass, Part... parts) {
        this.faultClass = faultClass;
        this.parts = Set.of(parts);
    }

    public FaultClass faultClass() {
        return faultClass;
    }

    static List<Fault> of(FaultClass faultClass, Part part) {
        return Stream.of(values())
                .filter(fault -> fault.faultClass == faultClass && fault.parts.contains(part))
                .toList();
    }
}
