package io.slotkeeper.system;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.net.TestNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the nodes of a {@link SystemCluster} and their agents. The agents have one JVM each or share one. The node with
 * index i has the agent {@code a(i+1)}.
 */
final class AgentJvms implements AutoCloseable {
    /**
     * The heap options of an agent. With a young generation as large as a coordinator's, the agent would run full
     * collections all the time.
     */
    private static final List<String> HEAP = List.of("-Xmx48m");

    private final SystemOptions options;
    private final Path logs;
    private final LocalRedisGroup redis;
    private final Supplier<String> seeds;
    private final Map<String, JavaProcess> jvms = new TreeMap<>();
    private final Map<String, RedisServer> servers = new TreeMap<>();
    private final Map<String, RedisServer> added = new TreeMap<>();
    private final Map<String, String> groups = new TreeMap<>();

    /**
     * Creates the fixture without starting any agent.
     *
     * @param seeds supplies the addresses at which agents look for coordinators
     */
    AgentJvms(SystemOptions options, Path logs, LocalRedisGroup redis, Supplier<String> seeds) {
        this.options = options;
        this.logs = logs;
        this.redis = redis;
        this.seeds = seeds;
    }

    /** Starts all agents. */
    void start() {
        if (options.separateAgents()) {
            for (int i = 0; i < options.nodes(); i++) {
                start(register(i), redis.server(i));
            }
        } else {
            indexes()
                    .collect(Collectors.groupingBy(options::agentJvmOf))
                    .forEach((jvm, members) -> startIn(
                            members,
                            arguments -> JavaProcess.together(
                                    logs.resolve(jvm + ".log"), heapOf(members.size()), arguments)));
        }
    }

    /** Starts all agents in one JVM, which {@code jvm} creates from their combined arguments. */
    void startIn(Function<List<String>, JavaProcess> jvm) {
        startIn(indexes().toList(), jvm);
    }

    /** Starts a host agent for each zone. */
    void startHostAgents() {
        indexes().collect(Collectors.groupingBy(options::zoneOf)).forEach((zone, members) -> {
            Path directory = serverDirectory(zone);
            JavaProcess process = JavaProcess.slotkeeper(
                    logs.resolve(zone + ".log"),
                    heapOf(members.size()),
                    List.of(
                            "host-agent",
                            "--name=" + zone,
                            "--zone=" + zone,
                            "--servers=" + directory,
                            "--cluster-port=" + FreePorts.reserve(),
                            "--seeds=" + seeds.get()));
            for (int i : members) {
                String name = register(i);
                jvms.put(name, process);
                writeServerFile(directory.resolve(name + ".yaml"), memberArguments(name, redis.server(i)));
            }
        });
    }

    /** Returns the directory with the files of a zone's host agent. */
    Path serverDirectory(String zone) {
        try {
            return Files.createDirectories(redis.directory().resolve("servers-" + zone));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeServerFile(Path file, List<String> flags) {
        String settings = flags.stream()
                .map(flag ->
                        flag.contains("=") ? flag.substring(2).replaceFirst("=", ": ") : flag.substring(2) + ": true")
                .collect(Collectors.joining("\n"));
        Security.write(file, settings);
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, options.nodes()).boxed();
    }

    private void startIn(List<Integer> members, Function<List<String>, JavaProcess> jvm) {
        List<String> names = new ArrayList<>();
        List<String> all = new ArrayList<>();
        for (int i : members) {
            String name = register(i);
            names.add(name);
            all.addAll(arguments(name, i, memberArguments(name, redis.server(i))));
        }
        JavaProcess together = jvm.apply(all);
        names.forEach(name -> jvms.put(name, together));
    }

    /** Adds a node to {@link #servers} and returns the name of its agent. */
    private String register(int index) {
        String name = "a" + (index + 1);
        servers.put(name, redis.server(index));
        options.groupOf(index).ifPresent(group -> groups.put(name, group));
        return name;
    }

    private void start(String name, RedisServer server) {
        startExtra(name, name, memberArguments(name, server));
    }

    private List<String> memberArguments(String name, RedisServer server) {
        List<String> arguments = nodeArguments(server);
        if (groups.containsKey(name)) {
            arguments.add("--group=" + groups.get(name));
        }
        return arguments;
    }

    /** Starts an additional agent, which is stopped together with the cluster. */
    JavaProcess startExtra(String name, String logName, List<String> arguments) {
        JavaProcess started = JavaProcess.slotkeeper(
                options.release(),
                options.hostLayout().enter(name),
                logs.resolve(logName + ".log"),
                HEAP,
                arguments(name, jvms.size(), arguments));
        jvms.put(logName, started);
        return started;
    }

    /** Starts additional agents in one JVM, each with its own arguments. */
    void startExtras(String logName, Map<String, List<String>> argumentsByName) {
        List<String> all = new ArrayList<>();
        int index = jvms.size();
        for (String name : new TreeSet<>(argumentsByName.keySet())) {
            all.addAll(arguments(name, index++, argumentsByName.get(name)));
        }
        JavaProcess together =
                JavaProcess.together(logs.resolve(logName + ".log"), heapOf(argumentsByName.size()), all);
        argumentsByName.keySet().forEach(name -> jvms.put(name, together));
    }

    private static List<String> heapOf(int agents) {
        return List.of("-Xmx" + (32 + 16 * agents) + "m");
    }

    /**
     * Starts additional nodes whose agents share a JVM. The nodes belong to no shard and are not listed in
     * {@link #servers}.
     */
    void addNodes(String... names) {
        startExtras(
                "added",
                Stream.of(names).collect(Collectors.toMap(name -> name, name -> nodeArguments(startNode(name)))));
    }

    private RedisServer startNode(String name) {
        int port = FreePorts.reserve();
        RedisServer server = new RedisServer(
                options.binary(),
                options.redisOptions()
                        .apply(RedisServerOptions.in(redis.directory().resolve("redis-" + port), port)));
        added.put(name, server);
        return server.start().awaitAnswering(SystemCluster.SOON);
    }

    void startMissing() {
        jvms.values().stream().distinct().filter(agent -> !agent.isAlive()).forEach(JavaProcess::start);
        servers.values().stream().filter(server -> !server.isAlive()).forEach(RedisServer::start);
    }

    void raisePriority() {
        jvms.values().stream().distinct().forEach(JavaProcess::raisePriority);
    }

    /** Restarts an agent with another release, and with arguments in addition to its original ones. */
    void replace(String name, Release release, List<String> more) {
        get(name).replaceBy(release, HEAP, more);
        // The cluster looks healthy until the coordinators miss the old process, so wait for the new one here.
        get(name).awaitOutput("agent " + name + " runs", SystemCluster.SOON);
    }

    /** Returns the arguments that connect an agent to its node. */
    private List<String> nodeArguments(RedisServer server) {
        List<String> arguments = new ArrayList<>();
        if (options.overSockets()) {
            arguments.add(
                    "--redis=unix:" + server.options().endpoint().unixSocket().orElseThrow());
            arguments.add("--announce=" + server.address());
        } else {
            arguments.add("--redis=" + server.address());
        }
        Security security = options.security();
        if (security.agentUser()) {
            arguments.add("--redis-user=" + Security.AGENT_USER);
        }
        security.agentPassword()
                .ifPresent(secret -> arguments.add("--redis-password-file=" + Security.write(passwordFile(), secret)));
        arguments.addAll(security.tlsFlags());
        return arguments;
    }

    private List<String> arguments(String name, int index, List<String> arguments) {
        List<String> all = new ArrayList<>(List.of(
                "agent",
                "--name=" + name,
                "--host=" + options.hostLayout().address(name),
                "--zone=" + options.zoneOf(index),
                "--cluster-port=" + FreePorts.reserve(),
                "--seeds=" + seeds.get()));
        all.addAll(options.agentFlags(name));
        all.addAll(arguments);
        return all;
    }

    /** Returns the Redis password file of all agents. Running agents reread it. */
    Path passwordFile() {
        return redis.directory().resolve("redis-password");
    }

    JavaProcess get(String name) {
        return jvms.get(name);
    }

    /** Returns the names of the agents that the cluster was started with. */
    Set<String> names() {
        return servers.keySet();
    }

    /** Returns the nodes that the cluster was started with. */
    List<RedisServer> servers() {
        return List.copyOf(servers.values());
    }

    /** Returns the agents that were started with the name of this group. */
    List<String> inGroup(String group) {
        return groups.keySet().stream()
                .filter(name -> groups.get(name).equals(group))
                .toList();
    }

    /** Returns the node of an agent. */
    RedisServer server(String agent) {
        return servers.getOrDefault(agent, added.get(agent));
    }

    /** Kills a node and its agent, and restarts both on new ports, like a pod that comes back with another address. */
    void move(String name) {
        RedisServer before = servers.get(name);
        RedisServerOptions.Endpoint endpoint = before.options().endpoint();
        before.close();
        jvms.remove(name).close();
        RedisServer after = new RedisServer(
                before.binary(),
                before.options()
                        .withEndpoint(new RedisServerOptions.Endpoint(
                                endpoint.bind(), FreePorts.reserve(), endpoint.unixSocket(), endpoint.enter())));
        servers.put(name, after);
        after.start().awaitAnswering(SystemCluster.SOON);
        start(name, after);
    }

    /**
     * Stops all nodes and agents, and restarts them with their data at new addresses. The old addresses drop packets.
     */
    void readdressAll() {
        TestNetwork network = options.hostLayout().network().orElseThrow();
        names().forEach(name -> jvms.remove(name).close());
        servers.values().forEach(RedisServer::stop);
        servers.replaceAll((name, before) ->
                new RedisServer(before.binary(), before.options().withHost(network.readdress(name))));
        servers.forEach((name, server) -> start(name, server.start().awaitAnswering(SystemCluster.SOON)));
    }

    /** Kills the node if it is running, deletes its data, and restarts it immediately with changed options. */
    RedisServer restartEmpty(String agent, UnaryOperator<RedisServerOptions> change) {
        return reconfigure(agent, change).restartEmpty();
    }

    /** Kills the node of an agent and changes its start options. The node's files are kept. */
    RedisServer reconfigure(String agent, UnaryOperator<RedisServerOptions> change) {
        RedisServer before = servers.get(agent);
        before.close();
        RedisServer after = new RedisServer(before.binary(), change.apply(before.options()));
        servers.put(agent, after);
        return after;
    }

    /**
     * Stops only the agents. The nodes are stopped after the coordinators, so that their exit is not mistaken for a
     * crash.
     */
    @Override
    public void close() {
        jvms.values().forEach(JavaProcess::close);
    }

    void closeNodes() {
        servers.values().forEach(RedisServer::close);
        servers.values().forEach(server -> FreePorts.release(server.port()));
        added.values().forEach(RedisServer::close);
        added.values().forEach(server -> FreePorts.release(server.port()));
        redis.close();
    }
}
