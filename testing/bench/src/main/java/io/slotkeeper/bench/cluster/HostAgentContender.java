package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Groups on {@linkplain Site#ofSharedHosts three hosts}, each of which runs a coordinator and a host agent. */
public final class HostAgentContender extends SlotkeeperContender implements OwnServers {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final BenchSetup layout;
    private final Site site;
    private final BenchDirectory directory;
    private final CoordinatorJvms coordinators;
    private final List<RedisServer> servers;
    private final List<ChildJvm> agents = new ArrayList<>();

    private HostAgentContender(
            BenchSetup layout,
            Site site,
            BenchDirectory directory,
            CoordinatorJvms coordinators,
            List<RedisServer> servers) {
        super(
                coordinators.addresses(),
                new StandaloneNodes(servers.stream().map(RedisServer::address).toList(), layout.shards()));
        this.layout = layout;
        this.site = site;
        this.directory = directory;
        this.coordinators = coordinators;
        this.servers = servers;
    }

    /** Starts the coordinators and the host agents, which have no servers yet. */
    public static HostAgentContender start(BenchSetup layout, Site site) {
        BenchDirectory directory = BenchDirectory.create();
        TlsFlags tls = TlsFlags.of(layout, directory.path());
        List<String> flags = new ArrayList<>(List.of("--replicas=" + layout.replicas()));
        flags.addAll(tls.coordinator());
        List<RedisServer> servers = new ArrayList<>();
        for (int i = 0; i < layout.nodes(); i++) {
            int port = FreePorts.reserve();
            RedisServerOptions options = RedisServerOptions.in(directory.path().resolve("redis-" + port), port)
                    .withBootGuard(true)
                    .withoutClusterMode();
            servers.add(new RedisServer(layout.binary(), site.place(options, i)));
        }
        HostAgentContender contender = new HostAgentContender(
                layout, site, directory, new CoordinatorJvms(site, LauncherOptions.HIGH_PRIORITY, flags), servers);
        try {
            contender.coordinators.start();
            IntStream.rangeClosed(1, Site.CONTROL_HOSTS).forEach(host -> contender.startAgent(host, tls));
            return contender;
        } catch (RuntimeException e) {
            contender.close();
            throw e;
        }
    }

    private synchronized void startAgent(int host, TlsFlags tls) {
        List<String> arguments = new ArrayList<>(List.of(
                "host-agent",
                "--name=w" + host,
                "--host=" + site.controlHost(host),
                "--zone=z" + host,
                "--servers=" + serverDirectory(host),
                "--seeds=" + coordinators.seeds()));
        arguments.addAll(tls.agent());
        agents.add(ChildJvm.start(
                Stream.concat(LauncherOptions.HIGH_PRIORITY.stream(), site.enterControlHost(host).stream())
                        .toList(),
                "agent-w" + host,
                directory.path(),
                LauncherOptions.HOST_AGENT,
                arguments));
    }

    private Path serverDirectory(int host) {
        try {
            return Files.createDirectories(directory.path().resolve("servers-" + host));
        } catch (IOException e) {
            throw new BenchFailure("The directory of a host agent cannot be created: " + e.getMessage(), e);
        }
    }

    /** Starts the servers of the groups in this range, gives them to the host agents, and waits until the groups have formed. */
    public void addGroups(int from, int to) {
        List<Integer> added = IntStream.range(0, servers.size())
                .filter(node -> node % layout.shards() >= from && node % layout.shards() < to)
                .boxed()
                .toList();
        added.forEach(node -> servers.get(node).start());
        added.forEach(node -> servers.get(node).awaitAnswering(START_TIMEOUT));
        added.forEach(this::writeServerFile);
        StandaloneNodes nodes = new StandaloneNodes(addresses(), layout.shards());
        for (int group = from; group < to; group++) {
            int current = group;
            Polls.until(
                    () -> nodes.primaryOf(current).isPresent()
                            ? Optional.empty()
                            : Optional.of("group s" + current + " has not formed"),
                    name(),
                    START_TIMEOUT);
        }
    }

    private void writeServerFile(int node) {
        int host = Site.sharedHostOf(node, layout.shards());
        RedisServer server = servers.get(node);
        try {
            Path written = Files.writeString(
                    directory.path().resolve("next.yaml"),
                    "redis: " + server.address() + "\ngroup: s" + node % layout.shards() + "\n");
            Files.move(written, serverDirectory(host).resolve("w" + host + "-" + server.port() + ".yaml"));
        } catch (IOException e) {
            throw new BenchFailure("The file of a server cannot be written: " + e.getMessage(), e);
        }
    }

    @Override
    public List<RedisServer> servers() {
        return servers;
    }

    public synchronized List<Long> agentPids() {
        return agents.stream().map(ChildJvm::pid).toList();
    }

    public List<Long> coordinatorPids() {
        return List.copyOf(coordinators.pids().values());
    }

    @Override
    public synchronized String outputTail() {
        return coordinators.outputTail();
    }

    @Override
    public synchronized void close() {
        agents.forEach(ChildJvm::requestStop);
        agents.forEach(ChildJvm::close);
        coordinators.close();
        servers.forEach(RedisServer::close);
        servers.forEach(server -> FreePorts.release(server.port()));
        directory.close();
    }
}
