package io.slotkeeper.agent.node;

import io.netty.util.NetUtil;
import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks whether the server still listens, without connecting to it. That is evidence only if the port belongs to the
 * server itself, and not to a proxy or a port mapping. Runs on the agent's event loop.
 */
final class ServerPort {
    /** Shows the port from which the server sees the agent connect. */
    static final RedisRequest CLIENT_INFO = RedisRequest.of("CLIENT", "INFO");

    private static final Pattern CLIENT_PORT = Pattern.compile("(?:^| )addr=[^ ]+:([0-9]{1,5}) ");

    private final boolean unixSocket;
    private final Optional<LocalPort> announced;

    private Optional<LocalPort> own;

    /** Before the first connection, a local address is assumed to be the server's. The leader checks such a report. */
    private boolean everConnected;

    ServerPort(RedisAddress address, Announce announce) {
        this.unixSocket = address.isUnix();
        this.own = unixSocket ? Optional.empty() : LocalPort.of(address.host(), address.port());
        this.announced = LocalPort.of(announce.host(), announce.port());
    }

    /** Finds out whether a connection leads straight to a listener on this host, given the reply to {@link #CLIENT_INFO}. */
    void onConnected(SocketAddress local, SocketAddress remote, NodeReply clientInfo) {
        everConnected = true;
        if (!unixSocket) {
            Matcher seen = CLIENT_PORT.matcher(clientInfo.isError() ? "" : clientInfo.text());
            boolean direct = seen.find() && Integer.parseInt(seen.group(1)) == local.port();
            own = LocalPort.of(remote.hostAddress(), remote.port())
                    .filter(port -> direct && port.check() == ProcessEvidence.ALIVE);
        }
    }

    /** Returns what the port shows. No firewall applies to a Unix socket, so there a refusal shows that nothing listens. */
    ProcessEvidence check(ConnectFailure lastFailure) {
        boolean noListener =
                lastFailure == ConnectFailure.REFUSED || (lastFailure == ConnectFailure.NO_SOCKET && !everConnected);
        ProcessEvidence found = unixSocket && noListener
                ? ProcessEvidence.EXITED
                : own.map(LocalPort::check).orElse(ProcessEvidence.NONE);
        // A listener at the announced address may be the server after a change of its bind setting, or a proxy.
        return found == ProcessEvidence.EXITED
                        && announced
                                .filter(port -> port.check() == ProcessEvidence.ALIVE)
                                .isPresent()
                ? ProcessEvidence.NONE
                : found;
    }

    /**
     * A TCP port at an address of this host. An attempt to bind it shows whether something listens there. Unlike an attempt to
     * connect, it sends no packet, so no firewall can falsify the result. It also needs no view of the server's process.
     * Immutable; never blocks.
     */
    static final class LocalPort {
        /** Only Linux lets a server start while the port is bound here, and sees a wildcard listener as a conflict. */
        private static final boolean SUPPORTED = System.getProperty("os.name").equals("Linux");

        /** Below this port, a bind also fails for lack of privileges. */
        private static final int FIRST_UNPRIVILEGED = 1024;

        private final InetSocketAddress address;

        private LocalPort(InetSocketAddress address) {
            this.address = address;
        }

        /** Returns the port; empty if the host is another one, or a name that needs a DNS lookup. */
        static Optional<LocalPort> of(String host, int port) {
            InetAddress ip =
                    NetUtil.createInetAddressFromIpAddressString(host.equals("localhost") ? "127.0.0.1" : host);
            return SUPPORTED && ip != null && isLocal(ip)
                    ? Optional.of(new LocalPort(new InetSocketAddress(ip, port)))
                    : Optional.empty();
        }

        /** A successful bind does not show this: hosts with a virtual address often set {@code ip_nonlocal_bind}. */
        private static boolean isLocal(InetAddress ip) {
            try {
                return ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null;
            } catch (SocketException e) {
                return false;
            }
        }

        /** Returns {@code ALIVE} if something listens on the port, {@code EXITED} if nothing does, and otherwise {@code NONE}. */
        ProcessEvidence check() {
            if (canBind(address)) {
                return ProcessEvidence.EXITED;
            }
            boolean inUse =
                    address.getPort() >= FIRST_UNPRIVILEGED && canBind(new InetSocketAddress(address.getAddress(), 0));
            return inUse ? ProcessEvidence.ALIVE : ProcessEvidence.NONE;
        }

        /** With {@code SO_REUSEADDR}, only a listener is a conflict, and closed connections are not. */
        private static boolean canBind(InetSocketAddress local) {
            ProtocolFamily family = local.getAddress() instanceof Inet4Address
                    ? StandardProtocolFamily.INET
                    : StandardProtocolFamily.INET6;
            try (SocketChannel socket = SocketChannel.open(family)) {
                socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(local);
                return true;
            } catch (IOException | UnsupportedOperationException e) {
                return false;
            }
        }
    }
}
