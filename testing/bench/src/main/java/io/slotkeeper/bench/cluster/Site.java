package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.Impairment;
import io.slotkeeper.testkit.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Places the processes of a cluster on hosts. Node i runs on host {@code ni}, and the coordinators or Sentinels run on
 * {@code w1} to {@code w3}. Alternatively, everything runs on the loopback address.
 *
 * <p>If node i is the primary of shard i and node i + shards is its replica, then the nodes of each shard alternate
 * between zones a and b, and so do the primaries. Host {@code w1} is in zone a, {@code w2} in zone b, and {@code w3} in
 * zone c. Thread-safe.
 */
public final class Site implements Disposable {
    /** The number of hosts for coordinators or Sentinels. */
    public static final int CONTROL_HOSTS = 3;

    private static final String LOOPBACK = "127.0.0.1";

    private final Optional<TestNetwork> network;
    private final int shards;
    private final int nodes;

    /** The name of each node's host. */
    private final IntFunction<String> hostNames;

    private Site(Optional<TestNetwork> network, int shards, int nodes) {
        this(network, shards, nodes, node -> "n" + node);
    }

    private Site(Optional<TestNetwork> network, int shards, int nodes, IntFunction<String> hostNames) {
        this.hostNames = hostNames;
        this.network = network;
        this.shards = shards;
        this.nodes = nodes;
    }

    /** Returns a site in which everything runs on the loopback address. */
    public static Site loopback(BenchSetup layout) {
        return loopback(layout.shards(), layout.nodes());
    }

    /** Returns a loopback site for simulated nodes. */
    public static Site loopback(int shards, int nodes) {
        return new Site(Optional.empty(), shards, nodes);
    }

    /**
     * Returns a site with one network namespace per host, or a loopback site if namespaces are not available; see
     * {@link #missing()}.
     */
    public static Site ofHosts(BenchSetup layout) {
        return missing().isPresent() ? loopback(layout) : ofHosts(layout, Optional.empty());
    }

    /**
     * Returns a site with one network namespace per host, and optionally a slow and lossy network.
     *
     * @throws io.slotkeeper.testkit.net.NetworkException if the network cannot be created
     */
    public static Site ofHosts(BenchSetup layout, Optional<Impairment> impairment) {
        List<String> names = new ArrayList<>();
        IntStream.range(0, layout.nodes()).forEach(i -> names.add("n" + i));
        IntStream.rangeClosed(1, CONTROL_HOSTS).forEach(i -> names.add("w" + i));
        return new Site(Optional.of(TestNetwork.create(names, impairment)), layout.shards(), layout.nodes());
    }

    /** Returns a site whose nodes run on the three control hosts, as {@link #sharedHostOf} places them. */
    public static Site ofSharedHosts(BenchSetup layout) {
        return new Site(
                Optional.of(TestNetwork.create(List.of("w1", "w2", "w3"))),
                layout.shards(),
                layout.nodes(),
                node -> "w" + sharedHostOf(node, layout.shards()));
    }

    /** Returns the number of a node's host, counted from 1. The shards' first nodes take turns, and each further node is on the next host. */
    static int sharedHostOf(int node, int shards) {
        return (node % shards + node / shards) % CONTROL_HOSTS + 1;
    }

    /** Returns why network cuts are not available here; empty if they are. */
    public static Optional<String> missing() {
        return TestNetwork.missing();
    }

    /** Returns the zone of a node. */
    public String zone(int node) {
        return (node + node / shards) % 2 == 0 ? "a" : "b";
    }

    /** Returns the address of a node. */
    public String node(int index) {
        return address(hostNames.apply(index));
    }

    /** Returns the address of a coordinator or Sentinel, counted from 1. */
    public String controlHost(int number) {
        return address("w" + number);
    }

    private String address(String host) {
        return network.map(hosts -> hosts.host(host).address()).orElse(LOOPBACK);
    }

    /** Returns the command prefix that runs a process on a node's host. */
    public List<String> enterNode(int index) {
        return enter(hostNames.apply(index));
    }

    /** Returns the command prefix that runs a process on the host of a coordinator or Sentinel. */
    public List<String> enterControlHost(int number) {
        return enter("w" + number);
    }

    private List<String> enter(String host) {
        return network.map(hosts -> hosts.host(host).enter()).orElse(List.of());
    }

    /** Returns the host of a node. The site must have a network. */
    public Host hostOf(int node) {
        return network.orElseThrow().host(hostNames.apply(node));
    }

    /** Returns the options that run a node on its host. */
    RedisServerOptions place(RedisServerOptions options, int index) {
        return network.map(hosts -> options.withHost(hosts.host(hostNames.apply(index))))
                .orElse(options);
    }

    /**
     * Silently cuts a node's host off from all other hosts.
     *
     * @return {@link System#nanoTime()} just before the cut
     */
    public long cutNode(int index) {
        TestNetwork hosts = network.orElseThrow();
        return hosts.cut(hosts.host(hostNames.apply(index)));
    }

    /**
     * Cuts a node's host off, and then kills its processes. They would otherwise compete for the cores with the hosts that are left.
     *
     * @return {@link System#nanoTime()} just before the cut
     */
    public long powerOffNode(int index) {
        Path namespace = Path.of(
                "/run/netns",
                network.orElseThrow().host(hostNames.apply(index)).namespace().orElseThrow());
        List<ProcessHandle> processes = ProcessHandle.current()
                .descendants()
                .filter(process -> runsIn(process, namespace))
                .toList();
        long cut = cutNode(index);
        processes.forEach(ProcessHandle::destroyForcibly);
        return cut;
    }

    private static boolean runsIn(ProcessHandle process, Path namespace) {
        try {
            return Files.isSameFile(Path.of("/proc", Long.toString(process.pid()), "ns/net"), namespace);
        } catch (IOException exited) {
            return false;
        }
    }

    /**
     * Partitions a zone from the rest. Its hosts can still reach each other.
     *
     * @return {@link System#nanoTime()} just before the cut
     */
    public long cutZone(String zone) {
        TestNetwork hosts = network.orElseThrow();
        Collection<Host> together = new ArrayList<>();
        IntStream.range(0, nodes)
                .filter(node -> zone(node).equals(zone))
                .forEach(node -> together.add(hosts.host(hostNames.apply(node))));
        together.add(hosts.host(zone.equals("a") ? "w1" : "w2"));
        return hosts.island(together);
    }

    /** Removes all cuts. */
    public void heal() {
        network.ifPresent(TestNetwork::heal);
    }

    @Override
    public void close() {
        network.ifPresent(TestNetwork::close);
    }
}
