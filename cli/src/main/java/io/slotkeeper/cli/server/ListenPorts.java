package io.slotkeeper.cli.server;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.cli.process.AgentSettings;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.HashMap;
import java.util.Map;

/** Checks that no two listeners of a server are configured with the same port. */
final class ListenPorts {

    private final Map<Integer, String> settingByPort = new HashMap<>();

    private ListenPorts() {}

    /**
     * Checks the ports of a coordinator.
     *
     * @param raftSetting the setting that the Raft port comes from
     * @throws CommandFailure if two ports are equal
     */
    static void requireDistinct(CoordinatorSettings settings, String raftSetting) {
        ListenPorts ports = new ListenPorts();
        int clusterPort = settings.membership().clusterPort();
        ports.add("--cluster-port", clusterPort);
        ports.add("the control port (--cluster-port + 10000)", ConnectionManager.controlPortFor(clusterPort));
        ports.add(raftSetting, OwnPeerAddress.port(settings.peers().get(settings.id())));
        ports.add("--http-port", settings.ports().http());
        ports.add("--bridge-port", settings.ports().bridge());
        if (settings.membership().certificates().isEmpty()) {
            ports.add("--event-bus-port", settings.ports().eventBus());
        }
        // The default topology port is used only if it is free.
        if (!settings.topology().optional()) {
            ports.add("--topology-port", settings.topology().port());
        }
        ports.add("--topology-outside-port", settings.topology().outsidePort());
    }

    /**
     * Checks the ports of an agent, and the port of its node if both use the same address.
     *
     * @throws CommandFailure if two ports are equal
     */
    static void requireDistinct(AgentSettings settings) {
        ListenPorts ports = new ListenPorts();
        ports.add("--cluster-port", settings.membership().clusterPort());
        ports.add("--http-port", settings.ports().http());
        ports.add("--peer-lease-port", settings.ports().peerLease());
        ports.add("--migration-port", settings.ports().migration());
        String redis = settings.node().redis();
        if (redis.startsWith(settings.membership().host() + ":") && redis.matches(".+:\\d{1,5}")) {
            ports.add("--redis", OwnPeerAddress.port(redis));
        }
    }

    /** Port 0 never conflicts: it disables the listener or selects a free port. */
    private void add(String setting, int port) {
        String other = port == 0 ? null : settingByPort.putIfAbsent(port, setting);
        if (other != null) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Port " + port + " is used by both " + other + " and " + setting + ". Change one of them.");
        }
    }
}
