package io.slotkeeper.cli.quickstart;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Every port that a quickstart needs, checked before anything is started. */
final class PortPlan {

    private static final int MAX_PORT = 65_535;

    /** A port, its purpose, and the flag that changes it. */
    private record Use(int port, String purpose, String flag) {}

    private PortPlan() {}

    /**
     * Checks that every port is available.
     *
     * @throws CommandFailure naming the first port that is out of range, needed twice or in use
     */
    static void check(QuickstartSettings settings) {
        List<Use> uses = uses(settings);
        Map<Integer, Use> seen = new LinkedHashMap<>();
        for (Use use : uses) {
            if (use.port() > MAX_PORT) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "Port " + use.port() + " is needed for " + use.purpose() + ", but the highest port is "
                                + MAX_PORT + ". Choose a lower " + use.flag() + ".");
            }
            Use other = seen.put(use.port(), use);
            if (other != null) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "Port " + use.port() + " is needed twice: for " + other.purpose() + " and for " + use.purpose()
                                + ". Change "
                                + (other.flag().equals(use.flag()) ? use.flag() : other.flag() + " or " + use.flag())
                                + ".");
            }
        }
        uses.forEach(PortPlan::requireFree);
    }

    private static List<Use> uses(QuickstartSettings settings) {
        List<Use> uses = new ArrayList<>();
        for (QuickstartSettings.Member member : settings.members()) {
            String node = "Redis node " + member.agent();
            uses.add(new Use(member.port(), node, "--redis-port"));
            if (!settings.standalone) {
                uses.add(new Use(
                        member.port() + FreePorts.BUS_OFFSET,
                        "the cluster bus of " + node + " (its port + " + FreePorts.BUS_OFFSET + ")",
                        "--redis-port"));
            }
        }
        for (int i = 0; i < settings.coordinators; i++) {
            String id = "coordinator c" + (i + 1);
            uses.add(new Use(settings.httpPort + i, "the REST API of " + id, "--http-port"));
            uses.add(new Use(settings.clusterPort + i, "the membership port of " + id, "--cluster-port"));
            uses.add(new Use(settings.raftPort + i, "the Raft port of " + id, "--raft-port"));
            if (settings.bridgePort != 0) {
                uses.add(new Use(settings.bridgePort + i, "the event-bus bridge of " + id, "--bridge-port"));
            }
            if (settings.topologyPort != null && settings.topologyPort != 0) {
                uses.add(new Use(settings.topologyPort + i, "the topology port of " + id, "--topology-port"));
            }
        }
        uses.add(new Use(
                settings.clusterPort + QuickstartSettings.AGENT_PORT_OFFSET,
                "the membership port of the agents (the cluster port + 10)",
                "--cluster-port"));
        return uses;
    }

    private static void requireFree(Use use) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), use.port()));
        } catch (IOException e) {
            String cause = String.valueOf(e.getMessage()).contains("ermission")
                    ? " cannot be opened by this user"
                    : " is taken";
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "Port " + use.port() + " on " + QuickstartSettings.HOST + cause + ", but it is needed for "
                            + use.purpose() + ". Stop the process that listens there, or choose another " + use.flag()
                            + ".",
                    e);
        }
    }
}
