package io.slotkeeper.system;

import io.slotkeeper.local.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;

/**
 * Runs the coordinators of a {@link SystemCluster} ({@code c1}, {@code c2} and so on), and tracks their JVMs and ports.
 */
final class CoordinatorJvms implements AutoCloseable {
    private static final int CONTROL_PORT_OFFSET = 10_000;
    private static final List<String> HEAP = List.of("-Xmx256m", "-Xmn32m");

    private final SystemOptions options;
    private final Path logs;
    private final Path data;
    private final Map<String, Ports> ports = new TreeMap<>();
    private final Map<String, JavaProcess> jvms = new TreeMap<>();
    /** Caches one REST client per base URL, because each client has its own threads and connections. */
    private final Map<String, Rest> clientsByBase = new ConcurrentHashMap<>();

    private Rest rest;

    /** The host and ports of one coordinator. */
    private record Ports(String host, int http, int cluster, int raft, int bridge, int topology) {
        static Ports reserve(String host) {
            return new Ports(
                    host,
                    FreePorts.reserve(),
                    FreePorts.reserve(),
                    FreePorts.reserve(),
                    FreePorts.reserve(),
                    FreePorts.reserve());
        }

        String base() {
            return "http://" + host + ":" + http;
        }

        int control() {
            return cluster + CONTROL_PORT_OFFSET <= 65_535
                    ? cluster + CONTROL_PORT_OFFSET
                    : cluster - CONTROL_PORT_OFFSET;
        }

        Ports moved() {
            FreePorts.release(raft);
            return new Ports(host, http, cluster, FreePorts.reserve(), bridge, topology);
        }

        void release() {
            List.of(http, cluster, raft, bridge, topology).forEach(FreePorts::release);
        }
    }

    /**
     * Reserves the ports without starting any coordinator.
     *
     * @param data the parent of the coordinators' data directories
     */
    CoordinatorJvms(SystemOptions options, Path logs, Path data) {
        this.options = options;
        this.logs = logs;
        this.data = data;
        for (int i = 1; i <= options.coordinators(); i++) {
            reserve("c" + i);
        }
        this.rest = clientForAll();
    }

    private void reserve(String id) {
        ports.put(id, Ports.reserve(options.hostLayout().address(id)));
    }

    private Rest clientForAll() {
        return new Rest(bases());
    }

    /** Starts all coordinators. */
    void start() {
        ports.keySet().forEach(id -> jvms.put(id, start(id, List.of())));
    }

    /** Starts all coordinators in one JVM, together with the agents that the arguments describe. */
    JavaProcess startWithAgents(List<String> agents) {
        List<String> all = new ArrayList<>(agents);
        ports.keySet().forEach(id -> all.addAll(arguments(id)));
        JavaProcess together = JavaProcess.together(logs.resolve("all.log"), HEAP, all);
        ports.keySet().forEach(id -> jvms.put(id, together));
        return together;
    }

    /**
     * Starts a coordinator of the group with additional arguments, which override the usual ones. The caller must stop
     * the process.
     */
    JavaProcess start(String id, List<String> more) {
        List<String> arguments = new ArrayList<>(arguments(id));
        for (String argument : more) {
            String flag = argument.split("=", 2)[0];
            arguments.removeIf(each -> each.startsWith(flag + "="));
            arguments.add(argument);
        }
        return JavaProcess.slotkeeper(
                options.release(), options.hostLayout().enter(id), logs.resolve(id + ".log"), HEAP, arguments);
    }

    /**
     * Starts additional coordinators. They list each other and the existing coordinators as peers, but the existing
     * ones do not list them.
     */
    void startMore(String... ids) {
        List.of(ids).forEach(this::reserve);
        List.of(ids).forEach(id -> jvms.put(id, start(id, List.of())));
        rest = clientForAll();
    }

    void startMissing() {
        jvms.values().stream().filter(each -> !each.isAlive()).forEach(JavaProcess::start);
    }

    /** Stops a coordinator, and restarts it with the same data directory on another Raft port. */
    void move(String id) {
        get(id).terminate();
        get(id).awaitExit(SystemCluster.SOON);
        ports.computeIfPresent(id, (same, before) -> before.moved());
        jvms.put(id, start(id, List.of()));
    }

    /** Restarts a stopped coordinator with the group's current addresses and additional arguments. */
    void restartWith(String id, String... more) {
        jvms.put(id, start(id, List.of(more)));
    }

    /** Removes a coordinator from the fixture, so that it is neither restarted nor checked. */
    void remove(String id) {
        jvms.remove(id).close();
        ports.remove(id).release();
        rest = clientForAll();
    }

    /** Restarts a coordinator with another release, and with arguments in addition to its original ones. */
    void replace(String id, Release release, List<String> more) {
        get(id).replaceBy(release, HEAP, more);
    }

    /** Returns the command line of a coordinator of this group. */
    List<String> arguments(String id) {
        Ports own = ports.get(id);
        List<String> arguments = new ArrayList<>(List.of(
                "coordinator",
                "--id=" + id,
                "--host=" + own.host(),
                "--http-port=" + own.http(),
                "--cluster-port=" + own.cluster(),
                "--raft-port=" + own.raft(),
                "--bridge-port=" + own.bridge(),
                "--seeds=" + seeds(),
                "--peers=" + peersOf(id),
                "--data-dir=" + dataDir(id),
                "--replicas=" + options.replicas()));
        if (!options.standalone()) {
            arguments.add("--shards=" + options.shards());
        }
        if (options.release().equals(Release.THIS)) {
            arguments.add("--topology-port=" + own.topology());
        }
        if (options.security().agentUser()) {
            arguments.addAll(options.security().topologyFlags(data.resolveSibling("topology")));
        }
        arguments.addAll(options.coordinatorFlags());
        return arguments;
    }

    /**
     * Returns the value of {@code --peers}. An even number of peers is refused, so one is left out; the others suffice
     * to find the group.
     */
    private String peersOf(String id) {
        List<String> listed = new ArrayList<>(ports.keySet());
        if (listed.size() % 2 == 0) {
            listed.remove(listed.get(0).equals(id) ? 1 : 0);
        }
        return listed.stream().map(this::peer).collect(Collectors.joining(","));
    }

    /** Returns the value of {@code --seeds}, where agents and coordinators look for other members. */
    String seeds() {
        return ports.values().stream()
                .map(each -> each.host() + ":" + each.cluster())
                .collect(Collectors.joining(","));
    }

    /** Returns a coordinator's entry for {@code --peers}. */
    String peer(String id) {
        Ports own = ports.get(id);
        return id + "=" + own.host() + ":" + own.raft();
    }

    Path dataDir(String id) {
        return data.resolve(id);
    }

    JavaProcess get(String id) {
        return jvms.get(id);
    }

    /** Returns the IDs of the coordinators that were started and not removed. */
    Set<String> ids() {
        return jvms.keySet();
    }

    /** Returns the leader according to a running coordinator. */
    String leader() {
        return Await.value(
                SystemCluster.SOON,
                () -> "a leader in " + rest.get("/v1/status"),
                () -> Optional.of(rest.get("/v1/status").path("leader").asText())
                        .filter(jvms::containsKey)
                        .filter(id -> get(id).isAlive()));
    }

    /** Waits until a coordinator has logged that it is running, since its last start. */
    void await(String id, Duration timeout) {
        get(id).awaitOutput("coordinator " + id + " runs", timeout);
    }

    /** Returns a REST client for all coordinators. */
    Rest rest() {
        return rest;
    }

    /** Returns a REST client for one coordinator. */
    Rest rest(String id) {
        return clientsByBase.computeIfAbsent(ports.get(id).base(), base -> new Rest(List.of(base)));
    }

    /** Returns the base URLs of the coordinators' REST APIs. */
    List<String> bases() {
        return ports.values().stream().map(Ports::base).toList();
    }

    int httpPort(String id) {
        return ports.get(id).http();
    }

    int clusterPort(String id) {
        return ports.get(id).cluster();
    }

    int bridgePort(String id) {
        return ports.get(id).bridge();
    }

    /** Returns the ports on which a coordinator serves operators and applications. */
    Set<Integer> clientPorts(String id) {
        Ports own = ports.get(id);
        return Set.of(own.http(), own.bridge(), own.topology());
    }

    /** Returns the ports on which a coordinator accepts agents and other coordinators. The Raft port is last. */
    List<Integer> internalPorts(String id) {
        Ports own = ports.get(id);
        return List.of(own.cluster(), own.control(), own.raft());
    }

    /** Returns the address of the topology port, where Redis Cluster and Sentinel clients discover the nodes. */
    HostAndPort topology(String id) {
        Ports own = ports.get(id);
        return new HostAndPort(own.host(), own.topology());
    }

    void raisePriority() {
        jvms.values().forEach(JavaProcess::raisePriority);
    }

    @Override
    public void close() {
        jvms.values().forEach(JavaProcess::close);
        ports.values().forEach(Ports::release);
    }
}
