package io.slotkeeper.blackbox.lab;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host's network namespace, with a link to the bridge on which the clients are, and a firewall. */
public final class Network {
    private static final String BRIDGE = "lan";
    private static final String SUBNET = "10.0.0.";

    /** The address of the clients, which are outside of all hosts. */
    static final String CLIENT_ADDRESS = SUBNET + "254";

    private final String host;
    private final String address;

    static void createBridge() {
        // Without an address of its own, a bridge borrows that of a port, and changes it when that host is unplugged.
        Shell.run("ip", "link", "add", BRIDGE, "up", "address", "02:00:00:00:00:01", "type", "bridge");
        Shell.run("ip", "address", "add", CLIENT_ADDRESS + "/24", "dev", BRIDGE);
    }

    Network(String host, int number) {
        this.host = host;
        this.address = SUBNET + number;
        Shell.run("ip", "netns", "add", host);
        Shell.run(
                "ip", "link", "add", host, "up", "master", BRIDGE, "type", "veth", "peer", "name", "eth0", "netns",
                host);
        run("ip", "link", "set", "lo", "up");
        run("ip", "address", "add", address + "/24", "dev", "eth0");
        run("ip", "link", "set", "eth0", "up");
        run(
                "nft",
                "add table ip faults;"
                        + "add chain ip faults input { type filter hook input priority 0; };"
                        + "add chain ip faults output { type filter hook output priority 0; }");
    }

    String address() {
        return address;
    }

    /** Adds nftables rules atomically. Each begins with its chain, {@code input} or {@code output}. */
    public void filter(List<String> rules) {
        run("nft", rules.stream().map(rule -> "add rule ip faults " + rule).collect(Collectors.joining(";")));
    }

    public void clearFilters() {
        run("nft", "flush table ip faults");
    }

    void unplug() {
        Shell.run("ip", "link", "set", host, "nomaster");
    }

    /** A host that boots has forgotten its connections, so the sockets of the killed processes must not say goodbye. */
    void plugIn() {
        run("ss", "--kill", "--tcp", "state", "all");
        Shell.run("ip", "link", "set", host, "master", BRIDGE);
    }

    List<String> inside(List<String> command) {
        return Stream.concat(Stream.of("nsenter", "--net=/run/netns/" + host), command.stream())
                .toList();
    }

    private void run(String... command) {
        Shell.run(inside(List.of(command)).toArray(String[]::new));
    }
}
