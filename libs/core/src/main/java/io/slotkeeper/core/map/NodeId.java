package io.slotkeeper.core.map;

/**
 * The cluster node id of a Redis server, as {@code CLUSTER MYID} returns it.
 *
 * @param hex 40 lower-case hexadecimal digits
 */
public record NodeId(String hex) implements Comparable<NodeId> {
    private static final int LENGTH = 40;

    public NodeId {
        if (!isNodeId(hex)) {
            throw new IllegalArgumentException(
                    "'" + hex + "' is not a node id; node ids are 40 lower-case hexadecimal digits (CLUSTER MYID)");
        }
    }

    /** Avoids a regular expression, because heartbeats are frequent and contain many node ids. */
    private static boolean isNodeId(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < '0' || c > '9') && (c < 'a' || c > 'f')) {
                return false;
            }
        }
        return text.length() == LENGTH;
    }

    /** Written by hand: the generated methods of a record use method handles, which are slow under the C1 compiler. */
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId that && hex.equals(that.hex);
    }

    @Override
    public int hashCode() {
        return hex.hashCode();
    }

    @Override
    public int compareTo(NodeId other) {
        return hex.compareTo(other.hex);
    }

    /** Returns the first eight digits, which are enough to identify a node in messages. */
    public String abbreviated() {
        return hex.substring(0, 8);
    }

    @Override
    public String toString() {
        return hex;
    }
}
