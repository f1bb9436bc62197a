package io.slotkeeper.core.protocol;

import java.util.Optional;
import java.util.stream.Stream;

/** The addresses of the messages between agents and coordinators, and the names of Hazelcast member attributes. */
public final class AddressNames {
    /**
     * Agents send their heartbeats to this address, and every coordinator listens. {@link HeartbeatReader} decodes the
     * body.
     */
    public static final String HEARTBEATS = "slotkeeper.internal.heartbeats";

    /**
     * Coordinators announce their topology ports to each other here. The body contains the coordinator's id, a host at
     * which others can reach it, and the port.
     */
    public static final String TOPOLOGY = "slotkeeper.internal.topology";
    /**
     * The leader publishes the maximum delay of its control loop here, once a second. The body is that delay in
     * milliseconds.
     */
    public static final String LEADER_DELAY = "slotkeeper.internal.leader-delay";
    /**
     * Coordinators announce the address of their HTTP API to each other here. The body has the format of
     * {@link #TOPOLOGY}.
     */
    public static final String HTTP = "slotkeeper.internal.http";
    /**
     * Coordinators exchange summaries of their Hazelcast membership here. The body contains, separated by spaces: the
     * number of coordinators, the number of members, {@code host:port} of the oldest member, and {@code host:port} of
     * the sender.
     */
    public static final String MEMBERSHIP_SUMMARY = "slotkeeper.internal.company";
    /** Member attribute: the stable name of the member. */
    public static final String MEMBER_NAME = "slotkeeper.name";
    /** Member attribute: {@code agent} or {@code coordinator}. */
    public static final String MEMBER_ROLE = "slotkeeper.role";
    /** Member attribute: the failure domain; empty if unknown. */
    public static final String MEMBER_ZONE = "slotkeeper.zone";
    /**
     * Member attribute: the {@code host:port} at which a coordinator accepts connections from agents and other
     * coordinators.
     */
    public static final String MEMBER_CONNECT_ADDRESS = "slotkeeper.lines";

    private static final String LEASES = "slotkeeper.internal.leases.";
    private static final String AGENT = "slotkeeper.internal.agent.";

    private AddressNames() {}

    /**
     * Returns whether agents may send messages to the address. When certificates identify the senders, agents cannot
     * send to any other address.
     */
    public static boolean isOpenToAgents(String address) {
        return address.equals(HEARTBEATS);
    }

    /** Returns whether agents receive leases or commands at the address. */
    public static boolean isServedByAgents(String address) {
        return address.startsWith(LEASES) || address.startsWith(AGENT);
    }

    /** Returns the name of the agent that serves an address; empty if it is not the address of an agent. */
    static Optional<String> agentAt(String address) {
        int end = address.lastIndexOf('.');
        return Stream.of(LEASES, AGENT)
                .filter(prefix -> address.startsWith(prefix) && end > prefix.length())
                .map(prefix -> address.substring(prefix.length(), end))
                .findFirst();
    }

    /**
     * Returns the address at which one agent process receives leases. The body is {@link LeaseGrant#encode()}, and
     * there is no reply.
     */
    public static String leases(String name, String instance) {
        return LEASES + name + "." + instance;
    }

    /**
     * Returns the address for querying a coordinator's current term. The body is ignored. The reply is the term,
     * a space, and the coordinator's {@link FeatureLevel}, both in decimal.
     */
    public static String term(String coordinator) {
        return "slotkeeper.internal.term." + coordinator;
    }

    /**
     * Returns the address for querying how many agents of shard members a coordinator receives heartbeats from. The
     * body is ignored, and the reply is a decimal number.
     */
    public static String connectivity(String coordinator) {
        return "slotkeeper.internal.earshot." + coordinator;
    }

    /**
     * Returns the address for slot map changes that an agent publishes on a Pub/Sub channel of its node. The body is
     * the frame as text, and the reply is empty.
     */
    public static String frames(String agent) {
        return AGENT + agent + ".frames";
    }

    /** Returns the address at which an agent receives {@link ShardHosts}. There is no reply. */
    public static String hosts(String agent) {
        return AGENT + agent + ".hosts";
    }

    /**
     * Returns the address at which one agent process receives commands. The body is {@link GuardedCommand#encode()}, and
     * the reply is {@link CommandReply#encode()}.
     */
    public static String agent(String name, String instance) {
        return AGENT + name + "." + instance;
    }
}
