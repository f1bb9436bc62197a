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

/** The coordinators of a {@link SystemCluster}, {@code c1} and on: a JVM for each, and where it listens. */
final class CoordinatorJvms implements AutoCloseable {
    private static final int LINES_OFFSET = 10_000;
    private static final List<String> HEAP = List.of("-Xmx256m", "-Xmn32m");

    private final SystemOptions options;
    private final Path logs;
    private final Path data;
    private final Map<String, Ports> ports = new TreeMap<>();
    private final Map<String, JavaProcess> jvms = new TreeMap<>();
    /** By their base addresses; each has threads and connections of its own. */
    private final Map<String, Rest> alone = new ConcurrentHashMap<>();

    private Rest rest;

    /** Where one coordinator listens. */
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

        int lines() {
            return cluster + LINES_OFFSET <= 65_535 ? cluster + LINES_OFFSET : cluster - LINES_OFFSET;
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
     * Starts none yet.
     *
     * @param data below which each has its directory
     */
    CoordinatorJvms(SystemOptions options, Path logs, Path data) {
        this.options = options;
        this.logs = logs;
        this.data = data;
        for (int i = 1; i <= options.coordinators(); i++) {
            reserve("c" + i);
        }
        this.rest = everybody();
    }

    private void reserve(String id) {
        ports.put(id, Ports.reserve(options.places().address(id)));
    }

    private Rest everybody() {
        return new Rest(bases());
    }

    /** Starts all. */
    void start() {
        ports.keySet().forEach(id -> jvms.put(id, start(id, List.of())));
    }

    /** Starts all in one JVM, beside the agents of these words. */
    JavaProcess startBeside(List<String> agents) {
        List<String> all = new ArrayList<>(agents);
        ports.keySet().forEach(id -> all.addAll(words(id)));
        JavaProcess together = JavaProcess.together(logs.resolve("all.log"), HEAP, all);
        ports.keySet().forEach(id -> jvms.put(id, together));
        return together;
    }

    /** Starts a coordinator of the group with more words than usual; the later ones count. Its end is the test's business. */
    JavaProcess start(String id, List<String> more) {
        List<String> words = new ArrayList<>(words(id));
        for (String word : more) {
            String flag = word.split("=", 2)[0];
            words.removeIf(each -> each.startsWith(flag + "="));
            words.add(word);
        }
        return JavaProcess.slotkeeper(
                options.release(), options.places().enter(id), logs.resolve(id + ".log"), HEAP, words);
    }

    /** Starts more coordinators, which know each other and the former ones; the former ones do not know them. */
    void startMore(String... ids) {
        List.of(ids).forEach(this::reserve);
        List.of(ids).forEach(id -> jvms.put(id, start(id, List.of())));
        rest = everybody();
    }

    void startMissing() {
        jvms.values().stream().filter(each -> !each.isAlive()).forEach(JavaProcess::start);
    }

    /** Ends a coordinator and starts it at another address, with its directory. */
    void move(String id) {
        get(id).terminate();
        get(id).awaitExit(SystemCluster.SOON);
        ports.computeIfPresent(id, (same, before) -> before.moved());
        jvms.put(id, start(id, List.of()));
    }

    /** Starts one that has ended again, with the group's present addresses and more words. */
    void startAnew(String id, String... more) {
        jvms.put(id, start(id, List.of(more)));
    }

    /** One that has ended is not missed from now on. */
    void forget(String id) {
        jvms.remove(id).close();
        ports.remove(id).release();
        rest = everybody();
    }

    /** Restarts one as another release, with more words than it had at first. */
    void replace(String id, Release release, List<String> more) {
        get(id).replaceBy(release, HEAP, more);
    }

    /** The command line of a coordinator of this group. */
    List<String> words(String id) {
        Ports own = ports.get(id);
        List<String> words = new ArrayList<>(List.of(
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
                "--shards=" + options.shards(),
                "--replicas=" + options.replicas()));
        if (options.release().equals(Release.THIS)) {
            words.add("--topology-port=" + own.topology());
        }
        words.addAll(options.coordinatorFlags());
        return words;
    }

    /** An even number is refused; a group that has one for the moment is found by fewer too. */
    private String peersOf(String id) {
        List<String> listed = new ArrayList<>(ports.keySet());
        if (listed.size() % 2 == 0) {
            listed.remove(listed.get(0).equals(id) ? 1 : 0);
        }
        return listed.stream().map(this::peer).collect(Collectors.joining(","));
    }

    /** Where agents and coordinators look for others, as {@code --seeds} names it. */
    String seeds() {
        return ports.values().stream()
                .map(each -> each.host() + ":" + each.cluster())
                .collect(Collectors.joining(","));
    }

    /** A coordinator as {@code --peers} names it. */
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

    /** Of those that were started and not forgotten. */
    Set<String> ids() {
        return jvms.keySet();
    }

    /** The coordinator that leads, in the eyes of one that runs. */
    String leader() {
        return Await.value(SystemCluster.SOON, () -> "a leader in " + rest.get("/v1/status"), () -> Optional.of(
                        rest.get("/v1/status").path("leader").asText())
                .filter(jvms::containsKey)
                .filter(id -> get(id).isAlive()));
    }

    /** Waits until a coordinator says, since its last start, that it runs. */
    void await(String id, Duration timeout) {
        get(id).awaitOutput("coordinator " + id + " runs", timeout);
    }

    /** The REST interfaces of all. */
    Rest rest() {
        return rest;
    }

    /** One coordinator alone. */
    Rest rest(String id) {
        return alone.computeIfAbsent(ports.get(id).base(), base -> new Rest(List.of(base)));
    }

    /** Base addresses of their REST interfaces. */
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

    /** Where a coordinator serves people and programs. */
    Set<Integer> openPorts(String id) {
        Ports own = ports.get(id);
        return Set.of(own.http(), own.bridge(), own.topology());
    }

    /** Where a coordinator listens to agents and other coordinators; the port of its log comes last. */
    List<Integer> guardedPorts(String id) {
        Ports own = ports.get(id);
        return List.of(own.cluster(), own.lines(), own.raft());
    }

    /** Where clients of Redis Cluster and of Sentinel find the nodes. */
    HostAndPort topology(String id) {
        Ports own = ports.get(id);
        return new HostAndPort(own.host(), own.topology());
    }

    void takePrecedence() {
        jvms.values().forEach(JavaProcess::takePrecedence);
    }

    @Override
    public void close() {
        jvms.values().forEach(JavaProcess::close);
        ports.values().forEach(Ports::release);
    }
}
