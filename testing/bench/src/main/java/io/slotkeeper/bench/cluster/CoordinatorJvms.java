package io.slotkeeper.bench.cluster;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A group of three coordinators, each in its own JVM on a host of a {@link Site}. Thread-safe. */
public final class CoordinatorJvms implements Disposable {

    private final Site site;
    private final List<String> priority;
    private final List<String> flags;
    private final List<Endpoint> endpoints;
    private final BenchDirectory directory = BenchDirectory.create();
    private final Map<String, ChildJvm> running = new TreeMap<>();

    /** The host and ports of one coordinator. */
    private record Endpoint(int number, String host, int http, int cluster, int raft) {
        String id() {
            return "c" + number;
        }
    }

    /**
     * Reserves the ports, without starting the coordinators.
     *
     * @param flags additional command-line flags for every coordinator, besides its addresses
     */
    public CoordinatorJvms(Site site, List<String> flags) {
        this(site, List.of(), flags);
    }

    /** Like the other constructor, with a command prefix that sets the priority. */
    CoordinatorJvms(Site site, List<String> priority, List<String> flags) {
        this.priority = priority;
        this.site = site;
        this.flags = List.copyOf(flags);
        this.endpoints = IntStream.rangeClosed(1, Site.CONTROL_HOSTS)
                .mapToObj(i -> new Endpoint(
                        i, site.controlHost(i), FreePorts.reserve(), FreePorts.reserve(), FreePorts.reserve()))
                .toList();
    }

    /** Starts every coordinator that is not running. */
    public synchronized void start() {
        for (Endpoint endpoint : endpoints) {
            if (!running.containsKey(endpoint.id())
                    || !running.get(endpoint.id()).isAlive()) {
                running.put(
                        endpoint.id(),
                        ChildJvm.start(
                                Stream.concat(priority.stream(), site.enterControlHost(endpoint.number()).stream())
                                        .toList(),
                                endpoint.id(),
                                directory.path(),
                                LauncherOptions.unlimited(LauncherOptions.COORDINATOR),
                                arguments(endpoint)));
            }
        }
    }

    private List<String> arguments(Endpoint endpoint) {
        List<String> arguments = new ArrayList<>(List.of(
                "coordinator",
                "--id=" + endpoint.id(),
                "--host=" + endpoint.host(),
                "--http-port=" + endpoint.http(),
                "--cluster-port=" + endpoint.cluster(),
                "--raft-port=" + endpoint.raft(),
                "--topology-port=0",
                "--seeds=" + seeds(),
                "--peers="
                        + endpoints.stream()
                                .map(each -> each.id() + "=" + each.host() + ":" + each.raft())
                                .collect(Collectors.joining(",")),
                "--data-dir=" + directory.path().resolve(endpoint.id())));
        arguments.addAll(flags);
        return arguments;
    }

    /** Returns the value of {@code --seeds}. */
    String seeds() {
        return endpoints.stream()
                .map(each -> each.host() + ":" + each.cluster())
                .collect(Collectors.joining(","));
    }

    /** Returns the addresses for REST and the slot stream. */
    public List<URI> addresses() {
        return endpoints.stream()
                .map(each -> URI.create("http://" + each.host() + ":" + each.http()))
                .toList();
    }

    /** Returns the addresses at which the coordinators accept agent connections. */
    public Set<SocketAddress> agentAddresses() {
        return endpoints.stream()
                .map(each ->
                        SocketAddress.inetSocketAddress(ConnectionManager.controlPortFor(each.cluster()), each.host()))
                .collect(Collectors.toSet());
    }

    /** Returns the process IDs, by coordinator ID. */
    public synchronized Map<String, Long> pids() {
        Map<String, Long> pids = new TreeMap<>();
        running.forEach((id, jvm) -> pids.put(id, jvm.pid()));
        return pids;
    }

    /** Sends SIGKILL to a coordinator, and returns whether one with this ID exists. */
    synchronized boolean kill(String id) {
        Optional<ChildJvm> jvm = Optional.ofNullable(running.get(id));
        jvm.ifPresent(ChildJvm::kill9);
        return jvm.isPresent();
    }

    /** Returns the end of each coordinator's output. */
    public synchronized String outputTail() {
        return running.values().stream()
                .map(jvm -> jvm.name() + (jvm.isAlive() ? " is running. " : " has exited. ") + jvm.outputTail())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public synchronized void close() {
        running.values().forEach(ChildJvm::requestStop);
        running.values().forEach(ChildJvm::close);
        directory.close();
    }
}
