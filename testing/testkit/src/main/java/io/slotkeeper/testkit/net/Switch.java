package io.slotkeeper.testkit.net;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bridge that connects the hosts, in its own namespace, and the faults that are injected at its ports.
 *
 * <p>The faults use only features that every kernel with bridges has: a disabled port (cuts both directions), a queue
 * of length zero (cuts one direction), a second bridge (partitions), and a neighbour entry with a wrong address (cuts
 * one host off from another). Only packet loss needs another tool, {@code nft}. Not thread-safe.
 */
final class Switch {
    private static final String MAIN = "br0";
    private static final String ISLAND = "br1";
    private static final String FILTER = "slotkeeper_test";
    private static final String DISABLED = "0";
    private static final String FORWARDING = "3";
    /** A MAC address that no interface has, so frames to it are lost. */
    private static final String UNUSED_MAC = "02:00:00:00:00:01";

    private final String namespace;
    private final Set<Host> hostsWithLoss = new HashSet<>();
    private Optional<Relay> relay = Optional.empty();

    Switch(String namespace) {
        this.namespace = namespace;
    }

    void create() {
        Shell.run(List.of("ip", "netns", "add", namespace));
        for (String bridge : List.of(MAIN, ISLAND)) {
            ip("link", "add", bridge, "type", "bridge", "stp_state", "0", "mcast_snooping", "0");
            ip("link", "set", "dev", bridge, "up");
        }
    }

    /** Makes the links of these hosts slow and lossy. Must precede their {@link #connect}. */
    void impair(List<String> hosts, Impairment impairment) {
        relay = Optional.of(Relay.start(namespace, hosts, impairment));
    }

    /** Stops the process that impairs the links, if there is one. */
    void stopRelay() {
        relay.ifPresent(Relay::close);
    }

    void connect(Host host) {
        if (relay.isPresent()) {
            String target = host.namespace()
                    .orElse(Long.toString(ProcessHandle.current().pid()));
            ip("link", "set", "dev", Relay.hostEnd(host.name()), "netns", target, "name", host.device());
        } else {
            String peer = "peer name " + port(host) + " netns " + namespace;
            Shell.run(words(host.tool("ip"), "link add " + host.device() + " type veth " + peer));
        }
        if (host.namespace().isPresent()) {
            giveAddress(host);
        } else {
            giveRoutes(host);
        }
        ip("link", "set", "dev", port(host), "master", MAIN);
        ip("link", "set", "dev", port(host), "up");
    }

    private static void giveAddress(Host host) {
        Shell.run(host.tool("ip", "link", "set", "lo", "up"));
        Shell.run(host.tool("ip", "addr", "add", host.address() + "/24", "dev", host.device()));
        Shell.run(host.tool("ip", "link", "set", "dev", host.device(), "up"));
    }

    /**
     * Connects the real machine with a local route instead of an address, and without an IPv6 address. Whenever an
     * address appears or disappears, Chromium fails all requests that wait for a connection, including those of tests
     * that run in parallel.
     */
    private static void giveRoutes(Host host) {
        String device = host.device();
        String address = host.address();
        String subnet = address.substring(0, address.lastIndexOf('.')) + ".0/24";
        // This fails on a kernel without IPv6.
        Shell.attempt(host.tool("ip", "link", "set", "dev", device, "addrgenmode", "none"));
        Shell.run(host.tool("ip", "link", "set", "dev", device, "up"));
        Shell.run(host.tool("ip", "route", "add", "local", address, "dev", device));
        Shell.run(host.tool("ip", "route", "add", subnet, "dev", device, "src", address));
    }

    void readdress(Host before, Host after) {
        Shell.run(before.tool("ip", "addr", "del", before.address() + "/24", "dev", before.device()));
        giveAddress(after);
    }

    long cut(Collection<Host> isolated) {
        return batch(List.of("bridge", "-n", namespace), isolated, host -> setState(host, DISABLED));
    }

    long island(Collection<Host> together) {
        return batch(List.of("ip", "-n", namespace), together, host -> setMaster(host, ISLAND));
    }

    long cutIn(Host receiver) {
        long begin = System.nanoTime();
        Shell.run(List.of(
                "tc", "-n", namespace, "qdisc", "replace", "dev", port(receiver), "root", "pfifo", "limit", "0"));
        return begin;
    }

    long cutOut(Host sender) {
        long begin = System.nanoTime();
        Shell.run(sender.tool("tc", "qdisc", "replace", "dev", sender.device(), "root", "pfifo", "limit", "0"));
        return begin;
    }

    void misdirect(Host sender, Collection<Host> receivers) {
        batch(
                sender.tool("ip"),
                receivers,
                receiver -> "neigh replace " + receiver.address() + " lladdr " + UNUSED_MAC + " dev " + sender.device()
                        + " nud permanent");
    }

    void setQuality(Host host, LinkQuality quality) {
        String[] netem = quality.netem();
        Shell.run(words(List.of("tc", "-n", namespace), "qdisc replace dev " + port(host) + " root", netem));
        Shell.run(words(host.tool("tc"), "qdisc replace dev " + host.device() + " root", netem));
    }

    /** Drops packets with a filter on each host, because a bridge forwards packets without filtering them. */
    long lose(int percent, Collection<Host> hosts) {
        long begin = System.nanoTime();
        for (Host host : hosts) {
            hostsWithLoss.add(host);
            nft(
                    host,
                    "table inet " + FILTER + " { chain in { type filter hook input priority 0; "
                            + (percent == 100 ? "" : "numgen random mod 100 < " + percent) + " drop; }; }");
        }
        return begin;
    }

    private static void nft(Host host, String ruleset) {
        Shell.run(words(host.enter(), "nft -f -"), ruleset);
    }

    void heal(Collection<Host> hosts) {
        hostsWithLoss.forEach(host -> nft(host, "delete table inet " + FILTER));
        hostsWithLoss.clear();
        for (Host host : hosts) {
            // Deleting a missing qdisc fails, which is fine: the default queue is in place then.
            Shell.attempt(List.of("tc", "-n", namespace, "qdisc", "del", "dev", port(host), "root"));
            Shell.attempt(host.tool("tc", "qdisc", "del", "dev", host.device(), "root"));
            Shell.run(host.tool("ip", "neigh", "flush", "nud", "permanent", "dev", host.device()));
        }
        batch(List.of("ip", "-n", namespace), hosts, host -> setMaster(host, MAIN));
        batch(List.of("bridge", "-n", namespace), hosts, host -> setState(host, FORWARDING));
    }

    private static String port(Host host) {
        return port(host.name());
    }

    static String port(String host) {
        return "to-" + host;
    }

    private static String setState(Host host, String state) {
        return "link set dev " + port(host) + " state " + state;
    }

    private static String setMaster(Host host, String bridge) {
        return "link set dev " + port(host) + " master " + bridge;
    }

    /** Runs the commands for all hosts in one process, so that they take effect within microseconds of each other. */
    private static long batch(List<String> tool, Collection<Host> hosts, Function<Host, String> line) {
        String input = hosts.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
        long begin = System.nanoTime();
        Shell.run(Stream.concat(tool.stream(), Stream.of("-batch", "-")).toList(), input);
        return begin;
    }

    private void ip(String... words) {
        Shell.run(words(List.of("ip", "-n", namespace), "", words));
    }

    private static List<String> words(List<String> tool, String arguments, String... more) {
        return Stream.of(tool.stream(), Arrays.stream(arguments.split(" ", 0)), Arrays.stream(more))
                .flatMap(each -> each)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
