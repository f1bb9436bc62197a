package io.slotkeeper.agent.node;

import io.netty.util.NetUtil;
import io.slotkeeper.agent.RedisAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * Finds out without waiting that nobody listens at a port of this host: its kernel refuses a connection within the call that asks for one. Vert.x
 * takes several turns of the event loop to say the same, and a failover waits for it. Stateless; never blocks.
 */
final class ClosedPort {

    private ClosedPort() {}

    /** The refusal; empty where there is none at once, and for addresses that would have to be looked up. */
    static Optional<IOException> refusal(RedisAddress address) {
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
