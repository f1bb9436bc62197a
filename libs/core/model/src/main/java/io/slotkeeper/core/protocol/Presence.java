package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** The identity of the server that responds at a node's address. Another server may have taken over that address. */
public enum Presence {
    /** The expected node responds. */
    EXPECTED_NODE(0),
    /**
     * A server responds, but does not reveal its id: it requires a password or a certificate, or is loading its data.
     */
    UNIDENTIFIED(1),
    /** The server that responds is certainly not the expected node. */
    OTHER_SERVER(2),
    /** No server responds in time. */
    NO_REPLY(3);

    /**
     * The name of the stat that carries this value in the reply to {@link AgentCommand.ProbeNode}. Agents of release 0.1 do not
     * report it.
     */
    public static final String STAT = "presence";

    private static final String RESP_TYPE_PREFIXES = "+-$:*";

    private final long number;

    Presence(long number) {
        this.number = number;
    }

    /** Returns the number that stands for this value in the stats of a reply. */
    public long number() {
        return number;
    }

    /** Reads the value from the stats of a reply; absent if the agent did not report it. */
    public static Optional<Presence> fromStats(Map<String, Long> stats) {
        Long reported = stats.get(STAT);
        return Arrays.stream(values())
                .filter(presence -> reported != null && presence.number == reported)
                .findFirst();
    }

    /** Classifies a server by the node id that it returned. */
    public static Presence of(NodeId expected, String reportedId) {
        return expected.hex().equals(reportedId) ? EXPECTED_NODE : OTHER_SERVER;
    }

    /**
     * Classifies a server by its error reply to {@code CLUSTER MYID}, or by a reply that is not in the Redis protocol.
     */
    public static Presence ofError(String answer) {
        boolean otherService = !answer.isEmpty() && RESP_TYPE_PREFIXES.indexOf(answer.charAt(0)) < 0;
        return otherService || answer.contains("cluster support disabled") ? OTHER_SERVER : UNIDENTIFIED;
    }
}
