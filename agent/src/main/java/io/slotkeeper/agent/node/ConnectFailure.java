package io.slotkeeper.agent.node;

import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Why a connection to the node was not made. */
public enum ConnectFailure {
    /** Nobody listens at the address: there is no server process. */
    REFUSED,
    /** The connection was made, but nothing was heard. */
    NO_ANSWER,
    /** It is Redis, and has too many clients for the moment. */
    PUT_OFF,
    /** Somebody listens, but what it says is no answer; or it speaks no TLS, or has another certificate than it should. */
    GARBAGE,
    /** Anything else, for example no route, or no answer of the network: it tells nothing of the process. */
    OTHER;

    /** Who refuses a {@code PING} with one of these takes further commands, and their answers say more. */
    private static final List<String> STAYS_OPEN =
            List.of("NOAUTH", "NOPERM", "LOADING", "MISCONF", "BUSY", "MASTERDOWN");

    /** By the answer to the first {@code PING}; empty when the connection can be used. */
    static Optional<ConnectFailure> of(NodeReply greeting) {
        if (!greeting.isError() || STAYS_OPEN.stream().anyMatch(greeting::isError)) {
            return Optional.empty();
        }
        return Optional.of(greeting.error().startsWith("ERR max number of clients") ? PUT_OFF : GARBAGE);
    }

    static ConnectFailure of(Throwable failure, boolean unixSocket) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
            if (cause instanceof ConnectException && text.contains("refused")) {
                return REFUSED;
            }
            // Redis removes its unix socket when it ends in good order.
            if (unixSocket && cause instanceof IOException && text.contains("no such file")) {
                return REFUSED;
            }
            if (cause instanceof NodeLostException && cause.getCause() == null) {
                // It has read the PING and hung up, as a proxy does with nobody behind it.
                return GARBAGE;
            }
            // A process that dies ends the connection in the middle of the handshake.
            boolean ended = text.contains("closed") || text.contains("reset");
            if (cause instanceof ProtocolException || (cause instanceof SSLException && !ended)) {
                return GARBAGE;
            }
        }
        return OTHER;
    }
}
