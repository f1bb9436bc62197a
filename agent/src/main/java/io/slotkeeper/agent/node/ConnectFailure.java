package io.slotkeeper.agent.node;

import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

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
    OTHER;

    /**
     * A server that rejects {@code PING} with one of these errors accepts further commands, whose replies give more
     * detail.
     */
    private static final List<String> RECOVERABLE_ERRORS =
            List.of("NOAUTH", "NOPERM", "LOADING", "MISCONF", "BUSY", "MASTERDOWN");

    /** Classifies the reply to the first {@code PING}. Returns empty if the connection is usable. */
    static Optional<ConnectFailure> of(NodeReply pingReply) {
        if (!pingReply.isError() || RECOVERABLE_ERRORS.stream().anyMatch(pingReply::isError)) {
            return Optional.empty();
        }
        return Optional.of(pingReply.error().startsWith("ERR max number of clients") ? PUT_OFF : GARBAGE);
    }

    static ConnectFailure of(Throwable failure, boolean unixSocket) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof ConnectException && text.contains("refused")) {
                return REFUSED;
            }
            if (unixSocket && cause instanceof IOException && text.contains("no such file")) {
                return NO_SOCKET;
            }
            if (cause instanceof NodeLostException && cause.getCause() == null) {
                // The remote end read the PING and closed the connection, as a proxy without a backend does.
                return GARBAGE;
            }
            // A dying process closes the connection in the middle of the TLS handshake.
            boolean disconnected = text.contains("closed") || text.contains("reset");
            if (cause instanceof ProtocolException || (cause instanceof SSLException && !disconnected)) {
                return GARBAGE;
            }
        }
        return OTHER;
    }
}
