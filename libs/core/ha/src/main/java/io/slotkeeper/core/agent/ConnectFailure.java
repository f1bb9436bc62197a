package io.slotkeeper.core.agent;

/** The reason why a connection attempt to the node failed. */
public enum ConnectFailure {
    /** The connection was refused, because nothing listens or by a firewall. */
    REFUSED,
    /** The Unix socket does not exist. The server removes it when it shuts down, but so can anyone else. */
    NO_SOCKET,
    /** The connection was established, but no reply arrived. */
    NO_ANSWER,
    /** The server is Redis, but has reached {@code maxclients} for the moment. */
    PUT_OFF,
    /** A process listens, but it sends no valid reply, does not speak TLS, or presents the wrong certificate. */
    GARBAGE,
    /** Any other failure, such as no route or a network timeout. It reveals nothing about the process. */
    OTHER
}
