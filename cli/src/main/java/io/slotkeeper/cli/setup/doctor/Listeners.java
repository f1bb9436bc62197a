package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Listens on a host's free ports in place of its services, so that a firewall can be tested before the installation. A listener sends
 * its clock, reads nothing, and records who has connected.
 */
final class Listeners implements AutoCloseable {
    static final String GREETING = "slotkeeper-doctor ";

    private final List<ServerSocket> sockets = new ArrayList<>();
    private final Map<Port, Set<InetAddress>> callers = new LinkedHashMap<>();

    /** Opens those of the ports that are free. */
    Listeners(List<Port> ports) throws IOException {
        for (Port port : ports) {
            ServerSocket socket = new ServerSocket();
            sockets.add(socket);
            try {
                socket.bind(new InetSocketAddress(port.host().address(), port.number()));
            } catch (IOException e) {
                // The port's service runs already, and answers the other hosts itself.
                continue;
            }
            Set<InetAddress> addresses = ConcurrentHashMap.newKeySet();
            callers.put(port, addresses);
            Thread thread = new Thread(() -> serve(socket, addresses), "doctor-" + port.number());
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Returns the addresses that have connected to each open port so far. */
    Map<Port, Set<InetAddress>> callers() {
        return callers;
    }

    private static void serve(ServerSocket socket, Set<InetAddress> addresses) {
        while (!socket.isClosed()) {
            try (Socket caller = socket.accept()) {
                caller.getOutputStream()
                        .write((GREETING + System.currentTimeMillis()).getBytes(StandardCharsets.US_ASCII));
                addresses.add(caller.getInetAddress());
            } catch (IOException e) {
                // The caller has gone, or the listener was closed.
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket socket : sockets) {
            socket.close();
        }
    }
}
