package io.slotkeeper.core.map;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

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

    /** Returns the ID of a server without cluster mode. Such a server has no ID of its own, and its address may change. */
    public static NodeId ofAgent(String agent) {
        return digest("agent " + agent);
    }

    /**
     * Returns a placeholder for the server at an address. A standalone replica knows its primary only by address, and the
     * coordinators replace the placeholder with the ID of the node that is registered there.
     */
    public static NodeId ofAddress(String host, int port) {
        return digest("address " + host + " " + port);
    }

    private static NodeId digest(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return new NodeId(HexFormat.of().formatHex(hash, 0, LENGTH / 2));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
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
