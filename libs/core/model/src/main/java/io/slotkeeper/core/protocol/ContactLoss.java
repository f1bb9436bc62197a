package io.slotkeeper.core.protocol;

/**
 * Why an agent gets no reply from a server that it cannot prove to have exited. A firewall rule, a changed
 * {@code bind} or a dead proxy looks like a crash from one connection, so other hosts must probe the server. The names
 * are part of the agent protocol.
 */
public enum ContactLoss {
    /** The server replies, if only with an error, or it has provably exited. */
    NONE,
    /** The server sends no reply. It may be running: a connection is open, or its process or its listener exists. */
    NO_REPLY,
    /** Connections are refused, and the agent can see neither the server's process nor its port. */
    REFUSED
}
