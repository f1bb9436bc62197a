package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.ConnectFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Classifies the errors of a connection attempt. */
final class ConnectErrors {
    /**
     * A server that rejects {@code PING} with one of these errors accepts further commands, whose replies give more
     * detail.
     */
    private static final List<String> RECOVERABLE_ERRORS =
            List.of("NOAUTH", "NOPERM", "LOADING", "MISCONF", "BUSY", "MASTERDOWN");

    private ConnectErrors() {}

    /** Classifies the reply to the first {@code PING}. Returns empty if the connection is usable. */
    static Optional<ConnectFailure> of(NodeReply pingReply) {
        if (!pingReply.isError() || RECOVERABLE_ERRORS.stream().anyMatch(pingReply::isError)) {
            return Optional.empty();
        }
        return Optional.of(
                pingReply.error().startsWith("ERR max number of clients")
                        ? ConnectFailure.PUT_OFF
                        : ConnectFailure.GARBAGE);
    }

    static ConnectFailure of(Throwable failure, boolean unixSocket) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof ConnectException && text.contains("refused")) {
                return ConnectFailure.REFUSED;
            }
            if (unixSocket && cause instanceof IOException && text.contains("no such file")) {
                return ConnectFailure.NO_SOCKET;
            }
            if (cause instanceof NodeLostException && cause.getCause() == null) {
                // The remote end read the PING and closed the connection, as a proxy without a backend does.
                return ConnectFailure.GARBAGE;
            }
            // A dying process closes the connection in the middle of the TLS handshake.
            boolean disconnected = text.contains("closed") || text.contains("reset");
            if (cause instanceof ProtocolException || (cause instanceof SSLException && !disconnected)) {
                return ConnectFailure.GARBAGE;
            }
        }
        return ConnectFailure.OTHER;
    }
}
