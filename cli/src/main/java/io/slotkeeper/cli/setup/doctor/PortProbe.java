package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The result of one connection to a port of another host.
 *
 * @param failure why the connection failed; empty if it succeeded
 * @param clockOffsetMillis how far that host's clock is ahead, if a {@link Listeners listener} has answered
 */
record PortProbe(Port port, Optional<String> failure, Optional<Long> clockOffsetMillis) {
    static final String REFUSED = "connection refused";

    private static final int CONNECT_MILLIS = 3000;
    private static final int GREETING_MILLIS = 300;

    /** @param from this host's address, by which a listener recognizes it */
    static PortProbe of(String from, Port port) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress(port.host().address(), port.number()), CONNECT_MILLIS);
            return new PortProbe(port, Optional.empty(), clockOffset(socket));
        } catch (IOException e) {
            boolean refused = e instanceof ConnectException
                    && String.valueOf(e.getMessage()).contains("refused");
            String reason =
                    refused ? REFUSED : e instanceof UnknownHostException ? "unknown host name" : e.getMessage();
            return new PortProbe(port, Optional.of(String.valueOf(reason)), Optional.empty());
        }
    }

    private static Optional<Long> clockOffset(Socket socket) {
        try {
            socket.setSoTimeout(GREETING_MILLIS);
            String greeting = new String(socket.getInputStream().readNBytes(64), StandardCharsets.US_ASCII);
            return greeting.matches(Listeners.GREETING + "[0-9]{1,18}")
                    ? Optional.of(Long.parseLong(greeting.substring(Listeners.GREETING.length()))
                            - System.currentTimeMillis())
                    : Optional.empty();
        } catch (IOException e) {
            // The real services send no greeting.
            return Optional.empty();
        }
    }
}
