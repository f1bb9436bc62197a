package io.slotkeeper.agent.node;

import io.netty.util.NetUtil;
import io.slotkeeper.agent.RedisAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * Detects without waiting that a local port is closed: the kernel refuses the connection within the connect call.
 * Vert.x needs several event loop iterations to report the same result, which would delay a failover. Stateless; never
 * blocks.
 */
final class ClosedPort {

    private ClosedPort() {}

    /**
     * Tries to connect and returns the refusal; empty if there is no immediate refusal or the host name would need a
     * DNS lookup.
     */
    static Optional<IOException> probeRefusal(RedisAddress address) {
        InetAddress host = NetUtil.createInetAddressFromIpAddressString(address.host());
        if (host == null) {
            return Optional.empty();
        }
        try (SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false);
            if (!channel.connect(new InetSocketAddress(host, address.port()))) {
                channel.finishConnect();
            }
            return Optional.empty();
        } catch (IOException e) {
            return ConnectFailure.of(e, false) == ConnectFailure.REFUSED ? Optional.of(e) : Optional.empty();
        }
    }
}
