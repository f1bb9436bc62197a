package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Checks that the other hosts reach this one. Only they can open such connections, so this check looks for theirs. */
final class InboundCheck implements AutoCloseable {
    static final String GREETING = "slotkeeper-doctor ";

    private static final String TOPIC = "inbound";
    private static final String ESTABLISHED = "01";

    private final Machine machine;
    private final Bundle bundle;
    private final List<ServerSocket> sockets = new ArrayList<>();

    /** The addresses that have connected to each open port so far. */
    private final Map<Port, Set<InetAddress>> callers = new LinkedHashMap<>();

    InboundCheck(Machine machine, Bundle bundle) {
        this.machine = machine;
        this.bundle = bundle;
    }

    /**
     * Listens on those of the ports that are free in place of their services, so that a firewall can be tested before the installation. A
     * listener sends its clock, reads nothing, and records who has connected.
     */
    void listen(List<Port> ports) throws IOException {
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
            Thread.ofPlatform().name("doctor-" + port.number()).daemon().start(() -> serve(socket, addresses));
        }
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

    /** Checks that each host has connected to all the listeners that it needs. */
    List<CheckResult> ofListeners() {
        List<CheckResult> findings = new ArrayList<>();
        for (Host host : others()) {
            List<Port> needed = callers.keySet().stream()
                    .filter(port -> port.neededBy().test(host))
                    .toList();
            String missing = needed.stream()
                    .filter(port -> !isAmong(host, callers.get(port)))
                    .map(port -> String.valueOf(port.number()))
                    .collect(Collectors.joining(", "));
            if (!missing.isEmpty()) {
                findings.add(CheckResult.fail(
                        TOPIC,
                        host.name() + " has not connected to " + missing
                                + ". Run `slotkeeper doctor` there at the same time, and check the firewall."));
            } else if (!needed.isEmpty()) {
                findings.add(CheckResult.ok(
                        TOPIC,
                        host.name() + " reaches the " + needed.size() + " free ports that it needs on this host."));
            }
        }
        return findings;
    }

    /** Lists the hosts that are connected to this host's services. Either side may open a connection, so none is not a failure. */
    CheckResult ofServices() throws IOException {
        Set<Integer> ports =
                Port.of(bundle, bundle.host()).stream().map(Port::number).collect(Collectors.toSet());
        Set<InetAddress> connected = new HashSet<>();
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            Path file = machine.path(table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                // The fields are the line number, the local and the remote ADDRESS:PORT in hexadecimal, and the state.
                String[] fields = line.strip().split("[ :]+", -1);
                if (fields.length > 5
                        && fields[5].equals(ESTABLISHED)
                        && ports.contains(Integer.parseInt(fields[2], 16))) {
                    connected.add(address(fields[3]));
                }
            }
        }
        String names = others().stream()
                .filter(host -> isAmong(host, connected))
                .map(Host::name)
                .collect(Collectors.joining(", "));
        String rest = " `slotkeeper doctor` on the other hosts tests each port.";
        return names.isEmpty()
                ? CheckResult.warn(TOPIC, "No other host is connected to this one." + rest)
                : CheckResult.ok(TOPIC, "This host has connections from " + names + "." + rest);
    }

    /** The kernel prints each four bytes of an address as a number in its own byte order. */
    private static InetAddress address(String hex) throws UnknownHostException {
        ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int at = 0; at < hex.length(); at += 8) {
            bytes.putInt(Integer.parseUnsignedInt(hex.substring(at, at + 8), 16));
        }
        return InetAddress.getByAddress(bytes.array());
    }

    private List<Host> others() {
        return bundle.inventory().hosts().stream()
                .filter(host -> !host.equals(bundle.host()))
                .toList();
    }

    private static boolean isAmong(Host host, Set<InetAddress> addresses) {
        try {
            return addresses.contains(InetAddress.getByName(host.address()));
        } catch (UnknownHostException e) {
            // The outbound check reports the name.
            return false;
        }
    }
}
