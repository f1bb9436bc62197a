package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Port;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Connects to the ports that this host needs on the others, and compares the clocks. A port that has answered is not tried again. */
final class OutboundCheck {
    private static final int PARALLEL_PROBES = 64;
    private static final long MAX_CLOCK_OFFSET_MILLIS = 1000;
    private static final int CONNECT_MILLIS = 3000;
    private static final int GREETING_MILLIS = 300;
    private static final String REFUSED = "connection refused";

    /**
     * The result of one connection.
     *
     * @param failure why the connection failed; empty if it succeeded
     * @param clockOffsetMillis how far that host's clock is ahead, if a listener of {@link InboundCheck} has answered
     */
    private record PortProbe(Port port, Optional<String> failure, Optional<Long> clockOffsetMillis) {}

    private final Machine machine;
    private final Bundle bundle;
    private final List<Port> needed;
    private final Map<Port, PortProbe> results = new LinkedHashMap<>();

    OutboundCheck(Machine machine, Bundle bundle, List<Port> needed) {
        this.machine = machine;
        this.bundle = bundle;
        this.needed = needed;
    }

    static List<Port> neededPorts(Bundle bundle) {
        return bundle.inventory().hosts().stream()
                .filter(host -> !host.equals(bundle.host()))
                .flatMap(host -> Port.of(bundle, host).stream())
                .filter(port -> port.neededBy().test(bundle.host()))
                .toList();
    }

    /** @param expectOpen whether a refused connection is a failure, because a service or a listener should be there */
    List<CheckResult> check(boolean expectOpen) {
        needed.stream()
                .filter(port -> !results.containsKey(port)
                        || results.get(port).failure().isPresent())
                .gather(Gatherers.mapConcurrent(PARALLEL_PROBES, this::probe))
                .toList()
                .forEach(result -> results.put(result.port(), result));
        List<CheckResult> findings = new ArrayList<>();
        results.values().stream()
                .collect(Collectors.groupingBy(result -> result.port().host(), LinkedHashMap::new, Collectors.toList()))
                .forEach((host, probes) -> {
                    findings.addAll(reachability(host, probes, expectOpen));
                    clockOffset(host, probes).ifPresent(offset -> findings.add(clock(host, offset)));
                });
        return findings;
    }

    /** Connects from this host's address, by which a listener recognizes it. */
    private PortProbe probe(Port port) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(bundle.host().address(), 0));
            socket.connect(new InetSocketAddress(port.host().address(), port.number()), CONNECT_MILLIS);
            return new PortProbe(port, Optional.empty(), greetingOffset(socket));
        } catch (IOException e) {
            boolean refused = e instanceof ConnectException
                    && String.valueOf(e.getMessage()).contains("refused");
            String reason =
                    refused ? REFUSED : e instanceof UnknownHostException ? "unknown host name" : e.getMessage();
            return new PortProbe(port, Optional.of(String.valueOf(reason)), Optional.empty());
        }
    }

    private static Optional<Long> greetingOffset(Socket socket) {
        try {
            socket.setSoTimeout(GREETING_MILLIS);
            String greeting = new String(socket.getInputStream().readNBytes(64), StandardCharsets.US_ASCII);
            return greeting.matches(InboundCheck.GREETING + "[0-9]{1,18}")
                    ? Optional.of(Long.parseLong(greeting.substring(InboundCheck.GREETING.length()))
                            - System.currentTimeMillis())
                    : Optional.empty();
        } catch (IOException e) {
            // The real services send no greeting.
            return Optional.empty();
        }
    }

    private static List<CheckResult> reachability(Host host, List<PortProbe> probes, boolean expectOpen) {
        List<CheckResult> findings = new ArrayList<>();
        probes.stream()
                .filter(probe -> probe.failure().isPresent())
                .collect(Collectors.groupingBy(
                        probe -> probe.failure().orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.mapping(probe -> String.valueOf(probe.port().number()), Collectors.joining(", "))))
                .forEach((reason, ports) -> findings.add(
                        reason.equals(REFUSED)
                                ? new CheckResult(
                                        expectOpen ? CheckResult.Level.FAIL : CheckResult.Level.WARN,
                                        "outbound",
                                        host.name() + " refuses connections to " + ports
                                                + ". Nothing listens there yet, or a firewall rejects them.")
                                : CheckResult.fail(
                                        "outbound",
                                        "Cannot reach " + ports + " on " + host.name() + " at " + host.address() + " ("
                                                + reason + "). Check the address and the firewall.")));
        return findings.isEmpty()
                ? List.of(CheckResult.ok(
                        "outbound",
                        "This host reaches the " + probes.size() + " ports that it needs on " + host.name() + "."))
                : findings;
    }

    private Optional<Long> clockOffset(Host host, List<PortProbe> probes) {
        return probes.stream()
                .flatMap(probe -> probe.clockOffsetMillis().stream())
                .min(Comparator.comparingLong(Math::abs))
                .or(() -> bundle.inventory().nodesOn(host).stream()
                        .filter(node -> !node.access().tls())
                        .filter(node -> probes.stream()
                                .anyMatch(probe -> probe.port().number() == node.port()
                                        && probe.failure().isEmpty()))
                        .findFirst()
                        .flatMap(this::serverClockOffset));
    }

    private Optional<Long> serverClockOffset(InventoryNode node) {
        try {
            RedisAccess login = new RedisAccess(
                    node.access().user(), bundle.passwordsOf(node).stream().findFirst(), Optional.empty());
            List<ServerReply> time = machine.ask(
                            new Machine.Target(new NodeAddress(node.host().address(), node.port()), login, Map.of()),
                            "TIME")
                    .elements();
            return time.size() == 2
                    ? Optional.of(
                            time.get(0).integer() * 1000 + time.get(1).integer() / 1000 - System.currentTimeMillis())
                    : Optional.empty();
        } catch (IOException e) {
            // The status reports a server that does not answer.
            return Optional.empty();
        }
    }

    /** Leases use monotonic clocks, so an offset is only a warning. */
    private static CheckResult clock(Host host, long offsetMillis) {
        return Math.abs(offsetMillis) <= MAX_CLOCK_OFFSET_MILLIS
                ? CheckResult.ok("clock", "The clock of " + host.name() + " is within 1 s of this host's.")
                : CheckResult.warn(
                        "clock",
                        "The clock of " + host.name() + " is " + Math.abs(offsetMillis) + " ms "
                                + (offsetMillis > 0 ? "ahead" : "behind")
                                + ", so keys expire at other times after a failover. Enable NTP.");
    }
}
