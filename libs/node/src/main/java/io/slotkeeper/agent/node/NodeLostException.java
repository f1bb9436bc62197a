package io.slotkeeper.agent.node;

import java.net.ProtocolException;

/** Signals that the node did not reply: there is no connection, the connection broke, or the request timed out. */
public final class NodeLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean sent;

    NodeLostException(boolean sent, String message) {
        this(sent, message, null);
    }

    private NodeLostException(boolean sent, String message, Throwable cause) {
        super(message, cause);
        this.sent = sent;
    }

    static NodeLostException unconnected(RedisAddress address) {
        return unconnected(address, null);
    }

    static NodeLostException unconnected(RedisAddress address, Throwable cause) {
        return new NodeLostException(false, "there is no connection to the node at " + address, cause);
    }

    /**
     * Returns an exception for a connection that broke.
     *
     * @param cause null if the connection was closed without an error
     */
    static NodeLostException broken(RedisAddress address, Throwable cause) {
        String detail = cause instanceof ProtocolException ? ": " + cause.getMessage() : "";
        return new NodeLostException(true, "the connection to the node at " + address + " broke" + detail, cause);
    }

    /** Returns whether the commands were sent, in which case it is unknown whether they were executed. */
    public boolean sent() {
        return sent;
    }
}
