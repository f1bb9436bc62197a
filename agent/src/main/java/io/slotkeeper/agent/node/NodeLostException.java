package io.slotkeeper.agent.node;

import io.slotkeeper.agent.RedisAddress;
import java.net.ProtocolException;

/** The node gave no answer: there is no connection, it broke, or the node took too long. */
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

    /** @param cause null when it was closed */
    static NodeLostException broken(RedisAddress address, Throwable cause) {
        String why = cause instanceof ProtocolException ? ": " + cause.getMessage() : "";
        return new NodeLostException(true, "the connection to the node at " + address + " broke" + why, cause);
    }

    /** Whether the commands had been sent, so that nobody knows whether they were executed. */
    public boolean sent() {
        return sent;
    }
}
