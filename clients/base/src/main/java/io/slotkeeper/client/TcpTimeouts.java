package io.slotkeeper.client;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * The TCP timeouts that the adapters set, so that a connection to a lost host fails within seconds even if the slot map does not change. A busy
 * server is not affected, because its kernel answers the probes.
 */
public final class TcpTimeouts {
    /** The keepalive options, which close an idle connection to a lost host after 11 s. */
    public static final Map<SocketOption<Integer>, Integer> KEEPALIVE = Map.of(
            ExtendedSocketOptions.TCP_KEEPIDLE, 5,
            ExtendedSocketOptions.TCP_KEEPINTERVAL, 2,
            ExtendedSocketOptions.TCP_KEEPCOUNT, 3);

    /** How long sent data may stay unacknowledged. Only Netty's native transports can set this. */
    public static final int USER_TIMEOUT_MILLIS = 30_000;

    private TcpTimeouts() {}

    /** Sets those {@link #KEEPALIVE} options that the platform has. */
    public static void applyTo(Socket socket) throws IOException {
        socket.setKeepAlive(true);
        for (Map.Entry<SocketOption<Integer>, Integer> option : KEEPALIVE.entrySet()) {
            if (socket.supportedOptions().contains(option.getKey())) {
                socket.setOption(option.getKey(), option.getValue());
            }
        }
    }
}
