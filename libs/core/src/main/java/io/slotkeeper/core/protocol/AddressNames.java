package io.slotkeeper.core.protocol;

import java.util.Set;

/** Names of addresses, for messages between agents and coordinators, and of Hazelcast member attributes. */
public final class AddressNames {
    /** Agents send their heartbeats here; every coordinator listens. Body: what a {@link HeartbeatReader} reads. */
    public static final String HEARTBEATS = "slotkeeper.internal.heartbeats";

    // Release 0.2.0 sends each section of a heartbeat as a message of its own, to these addresses.
    public static final String REPORTS = "slotkeeper.internal.reports";
    public static final String OUTSIDE = "slotkeeper.internal.outside";
    public static final String DATA = "slotkeeper.internal.data";
    public static final String CONDITIONS = "slotkeeper.internal.conditions";
    public static final String NOTES = "slotkeeper.internal.notes";
    public static final String LOADS = "slotkeeper.internal.loads";

    /**
     * Coordinators tell each other of their topology ports here. Body: the coordinator's id, a host that others reach it at, and the
     * port.
     */
    public static final String TOPOLOGY = "slotkeeper.internal.topology";
    /** The leader tells here, once a second, by how many milliseconds its control loop was late at most. Body: that number. */
    public static final String LEADER_DELAY = "slotkeeper.internal.leader-delay";
    /** Coordinators tell each other here where their HTTP interface listens. Body: as of {@link #TOPOLOGY}. */
    public static final String HTTP = "slotkeeper.internal.http";
    /**
     * Coordinators tell each other here which members they are with. Body, with blanks between: the numbers of coordinators and of members,
     * and {@code host:port} of the oldest member and of the sender.
     */
    public static final String COMPANY = "slotkeeper.internal.company";
    /** Member attribute: stable name of the member. */
    public static final String MEMBER_NAME = "slotkeeper.name";
    /** Member attribute: {@code agent} or {@code coordinator}. */
    public static final String MEMBER_ROLE = "slotkeeper.role";
    /** Member attribute: failure domain, empty when unknown. */
    public static final String MEMBER_ZONE = "slotkeeper.zone";
    /** Member attribute: {@code host:port} where a coordinator takes connections of agents and other coordinators. */
    public static final String MEMBER_LINES = "slotkeeper.lines";

    private static final String LEASES = "slotkeeper.internal.leases.";
    private static final String AGENT = "slotkeeper.internal.agent.";
    private static final Set<String> TOLD_BY_AGENTS =
            Set.of(HEARTBEATS, REPORTS, OUTSIDE, DATA, CONDITIONS, NOTES, LOADS);

    private AddressNames() {}

    /** Whether an agent may send messages there. Where certificates say who is who, all others are closed to agents. */
    public static boolean isToldByAgents(String address) {
        return TOLD_BY_AGENTS.contains(address);
    }

    /** Whether agents take leases and commands there. */
    public static boolean isServedByAgents(String address) {
        return address.startsWith(LEASES) || address.startsWith(AGENT);
    }

    /** Leases for one agent process. Body: {@link LeaseGrant#encode()}; no reply. */
    public static String leases(String name, String instance) {
        return LEASES + name + "." + instance;
    }

    /** The term that a coordinator knows. Body: not empty; reply: the term, a blank and its {@link FeatureLevel}, in decimal digits. */
    public static String term(String coordinator) {
        return "slotkeeper.internal.term." + coordinator;
    }

    /** How many agents of the shards a coordinator hears. Body: any; reply: a number in decimal digits. */
    public static String earshot(String coordinator) {
        return "slotkeeper.internal.earshot." + coordinator;
    }

    /** Changes of the slot map that an agent is to publish on a channel of its node. Body: the frame as text; reply: empty. */
    public static String frames(String agent) {
        return AGENT + agent + ".frames";
    }

    /** Commands to one agent process. Body: {@link GuardedOrder#encode()}; reply: {@link CommandReply#encode()}. */
    public static String agent(String name, String instance) {
        return AGENT + name + "." + instance;
    }
}
