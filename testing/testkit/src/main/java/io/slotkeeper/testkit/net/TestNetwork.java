package io.slotkeeper.testkit.net;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A set of hosts on one switch. This JVM takes part as an additional host named {@link #OUTSIDE}.
 *
 * <p>Cuts drop packets silently, like a broken switch or cable far away: no host sees its link go down, and no
 * connection is refused or reset. Every fault lasts until {@link #heal}. Methods that cut return the
 * {@link System#nanoTime()} from just before the cut, and block for a few milliseconds. Thread-safe.
 *
 * <p>Closing the network removes everything, and so does the exit of the JVM. The leftovers of a killed JVM are removed
 * when the next network is created. Callers manage the processes on the hosts themselves, by prefixing a command with
 * {@link Host#enter()}.
 */
public final class TestNetwork implements AutoCloseable {
    /** The name of the host that represents the JVM's own network. */
    public static final String OUTSIDE = "outside";

    private static final int MAX_HOSTS = 200;
    private static final int LAST_ADDRESS = 254;

    private final Subnet subnet;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final List<Host> retired = new ArrayList<>();
    private final Switch networkSwitch;
    private final Thread hook = new Thread(this::remove, "slotkeeper-network");
    private int nextAddress;
    private boolean closed;

    private TestNetwork(Subnet subnet) {
        this.subnet = subnet;
        this.networkSwitch = new Switch(subnet.name("switch"));
    }

    /** Returns why test networks cannot be created here; empty if they can. The result is cached. */
    public static Optional<String> missing() {
        return NetworkSupport.MISSING;
    }

    /**
     * Creates hosts that can all reach each other.
     *
     * @param names 1 to 200 host names, each of at most 8 lower-case letters and digits
     * @throws NetworkException if the network cannot be created; nothing is left behind then
     */
    public static TestNetwork create(List<String> names) {
        return create(names, Optional.empty());
    }

    /** Creates hosts as {@link #create(List)} does. An impairment lasts as long as the network. */
    public static TestNetwork create(List<String> names, Optional<Impairment> impairment) {
        checkNames(names);
        missing().ifPresent(reason -> {
            throw new NetworkException("Cannot create a test network: " + reason);
        });
        TestNetwork network = new TestNetwork(Subnet.take());
        Runtime.getRuntime().addShutdownHook(network.hook);
        try {
            network.build(names, impairment);
            return network;
        } catch (RuntimeException e) {
            network.close();
            throw e;
        }
    }

    private static void checkNames(List<String> names) {
        if (names.isEmpty()
                || names.size() > MAX_HOSTS
                || names.stream().distinct().count() < names.size()) {
            throw new IllegalArgumentException(
                    "A test network needs 1 to " + MAX_HOSTS + " hosts of different names, not " + names);
        }
        names.stream()
                .filter(name -> !name.matches("[a-z0-9]{1,8}") || name.equals(OUTSIDE) || name.equals("switch"))
                .findAny()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("'" + name + "' is not a valid host name: use 1 to 8 lower-case"
                            + " letters and digits, but not 'switch' or '" + OUTSIDE + "'.");
                });
    }

    private synchronized void build(List<String> names, Optional<Impairment> impairment) {
        networkSwitch.create();
        List<String> all = Stream.concat(Stream.of(OUTSIDE), names.stream()).toList();
        impairment.ifPresent(each -> networkSwitch.impair(all, each));
        nextAddress = names.size() + 2;
        connect(new Host(OUTSIDE, subnet.address(1), Optional.empty(), subnet.outsideDevice()));
        for (int i = 0; i < names.size(); i++) {
            String namespace = subnet.name(names.get(i));
            Shell.run(List.of("ip", "netns", "add", namespace));
            connect(new Host(names.get(i), subnet.address(i + 2), Optional.of(namespace), "eth0"));
        }
    }

    private void connect(Host host) {
        networkSwitch.connect(host);
        hosts.put(host.name(), host);
    }

    /**
     * Returns the host with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public synchronized Host host(String name) {
        Host host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("No host " + name + " in " + hosts.keySet());
        }
        return host;
    }

    /** Returns the host that represents this JVM. */
    public Host outside() {
        return host(OUTSIDE);
    }

    /** Returns all hosts except the one that represents this JVM. */
    public synchronized List<Host> hosts() {
        return hosts.values().stream()
                .filter(host -> !host.name().equals(OUTSIDE))
                .toList();
    }

    // --- Faults ---------------------------------------------------------------------------------------------------

    /** Isolates each of these hosts from all other hosts, in both directions. */
    public synchronized long cut(Host... isolated) {
        return networkSwitch.cut(List.of(isolated));
    }

    /** Partitions these hosts from the rest. They can still reach each other. */
    public synchronized long island(Collection<Host> together) {
        return networkSwitch.island(together);
    }

    /** Drops all packets to a host. Its outgoing packets still arrive. */
    public synchronized long cutIn(Host receiver) {
        return networkSwitch.cutIn(receiver);
    }

    /** Drops all packets from a host. It still receives packets. */
    public synchronized long cutOut(Host sender) {
        return networkSwitch.cutOut(sender);
    }

    /** Drops all packets between two groups of hosts, in both directions. */
    public synchronized long cutBetween(Collection<Host> one, Collection<Host> other) {
        long begin = cutTowards(one, other);
        cutTowards(other, one);
        return begin;
    }

    /** Drops the packets from one group of hosts to another. The other direction still works. */
    public synchronized long cutTowards(Collection<Host> from, Collection<Host> to) {
        long begin = System.nanoTime();
        from.forEach(sender -> networkSwitch.misdirect(sender, to));
        return begin;
    }

    /** Applies a link quality to the host's packets in both directions, replacing any earlier one. */
    public synchronized void setQuality(Host host, LinkQuality quality) {
        networkSwitch.setQuality(host, quality);
    }

    /**
     * Makes each of these hosts drop a random share of its incoming packets.
     *
     * @param percent 1 to 100
     * @throws NetworkException if {@code nft} is missing; see {@link NetworkSupport#nftablesMissing}
     */
    public synchronized long lose(int percent, Collection<Host> hosts) {
        return networkSwitch.lose(percent, hosts);
    }

    /**
     * Gives a host an unused address. Until {@link #heal}, packets to the old address are dropped without any error, as for a deleted pod.
     *
     * @return the host with its new address
     */
    public synchronized Host readdress(String name) {
        Host before = host(name);
        if (before.namespace().isEmpty() || nextAddress > LAST_ADDRESS) {
            throw new IllegalArgumentException("Host " + name + " cannot get another address.");
        }
        Host after = new Host(name, subnet.address(nextAddress++), before.namespace(), before.device());
        networkSwitch.readdress(before, after);
        hosts.put(name, after);
        retired.add(before);
        // Without these entries ARP would fail, and the sender would get "no route to host" after 3 s.
        hosts.values().forEach(sender -> networkSwitch.misdirect(sender, retired));
        return after;
    }

    /** Ends all faults. Open connections recover with their next TCP retransmission. */
    public synchronized void heal() {
        networkSwitch.heal(hosts.values());
    }

    /** Removes all hosts. */
    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, and the hook is already running.
        }
    }

    private synchronized void remove() {
        if (!closed) {
            closed = true;
            networkSwitch.stopRelay();
            subnet.removeAll();
            subnet.close();
        }
    }

    @Override
    public synchronized String toString() {
        List<String> texts = new ArrayList<>();
        hosts.values().forEach(host -> texts.add(host.name() + "=" + host.address()));
        return "TestNetwork" + texts;
    }
}
