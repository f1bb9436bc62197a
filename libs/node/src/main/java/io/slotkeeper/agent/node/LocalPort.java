package io.slotkeeper.agent.node;

import io.netty.util.NetUtil;
import io.slotkeeper.core.detect.ProcessEvidence;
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

/**
 * A TCP port at an address of this host. An attempt to bind it shows whether something listens there. Unlike an attempt to
 * connect, it sends no packet, so no firewall can falsify the result. It also needs no view of the server's process.
 * Immutable; never blocks.
 */
final class LocalPort {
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
        InetAddress ip = NetUtil.createInetAddressFromIpAddressString(host.equals("localhost") ? "127.0.0.1" : host);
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
        ProtocolFamily family =
                local.getAddress() instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
        try (SocketChannel socket = SocketChannel.open(family)) {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(local);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
