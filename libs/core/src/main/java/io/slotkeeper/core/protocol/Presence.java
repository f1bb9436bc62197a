package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Who answers at a node's address: somebody else may have got it. */
public enum Presence {
    /** The node itself. */
    ITSELF(0),
    /** A server that does not say who it is: it wants a password or a certificate first, or is loading. */
    SOMEBODY(1),
    /** Certainly not the node. */
    ANOTHER(2),
    /** Nobody answers in time. */
    NOBODY(3);

    /** How an agent tells it in the figures of its reply to {@link Order.Look}; agents of 0.1 do not. */
    public static final String FIGURE = "presence";

    private static final String REDIS_ANSWERS = "+-$:*";

    private final long number;

    Presence(long number) {
        this.number = number;
    }

    /** As it is told in the figures of a reply. */
    public long number() {
        return number;
    }

    /** As an agent has told it; absent when it did not. */
    public static Optional<Presence> told(Map<String, Long> figures) {
        Long told = figures.get(FIGURE);
        return Arrays.stream(values())
                .filter(presence -> told != null && presence.number == told)
                .findFirst();
    }

    /** What it means that a server names itself. */
    public static Presence of(NodeId expected, String named) {
        return expected.hex().equals(named) ? ITSELF : ANOTHER;
    }

    /** What an error in answer to {@code CLUSTER MYID}, or something that Redis would never say, means. */
    public static Presence ofRefusal(String answer) {
        boolean otherService = !answer.isEmpty() && REDIS_ANSWERS.indexOf(answer.charAt(0)) < 0;
        return otherService || answer.contains("cluster support disabled") ? ANOTHER : SOMEBODY;
    }
}
