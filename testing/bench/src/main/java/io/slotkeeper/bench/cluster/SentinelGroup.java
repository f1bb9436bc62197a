package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Redis with three Sentinels, set up as in the Redis manual. The nodes are not in cluster mode, so each shard is an
 * independent primary with its replicas. Initially, node i is the primary of shard i, and node i + shards is its
 * replica. Not thread-safe, except {@link #close()}.
 */
public final class SentinelGroup implements AutoCloseable {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration HEAL_TIMEOUT = Duration.ofMinutes(3);
    private static final int QUORUM = 2;

    private final BenchSetup layout;
    private final Site site;
    private final BenchDirectory directory = BenchDirectory.create();
    private final List<RedisServer> servers = new ArrayList<>();
    private final List<Sentinel> sentinels = new ArrayList<>();

    /** One Sentinel. It stores its state in its config file, so the file is written only once. */
    private final class Sentinel {
        private final int number;
        private final HostAndPort address;
        private final Path configuration;
        private Process process;

        Sentinel(int number, Duration downAfter) throws IOException {
            this.number = number;
            this.address = new HostAndPort(site.controlHost(number), FreePorts.reserve());
            Path own = Files.createDirectories(directory.path().resolve("sentinel-" + number));
            this.configuration = own.resolve("sentinel.conf");
            List<String> lines = new ArrayList<>(List.of(
                    "bind " + address.getHost(),
                    "port " + address.getPort(),
                    "protected-mode no",
                    "dir \"" + own + "\"",
                    "logfile \"" + own.resolve("sentinel.log") + "\""));
            for (int shard = 0; shard < layout.shards(); shard++) {
                HostAndPort primary = servers.get(shard).address();
                lines.add("sentinel monitor s" + shard + " " + primary.getHost() + " " + primary.getPort() + " "
                        + QUORUM);
                lines.add("sentinel down-after-milliseconds s" + shard + " " + downAfter.toMillis());
            }
            Files.write(configuration, lines, StandardCharsets.UTF_8);
        }

        void start() {
            List<String> command = new ArrayList<>(site.enterControlHost(number));
            command.addAll(List.of(layout.binary().path().toString(), configuration.toString(), "--sentinel"));
            try {
                process = ProcessReaper.start(new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD));
            } catch (IOException e) {
                throw new BenchFailure("A Sentinel cannot be started: " + e.getMessage(), e);
            }
        }

        Optional<String> findProblem(int shard) {
            try (RedisProbe probe = new RedisProbe(address)) {
                List<?> fields = (List<?>) probe.command("SENTINEL", "MASTER", "s" + shard);
                HostAndPort named = new HostAndPort(field(fields, "ip"), Integer.parseInt(field(fields, "port")));
                if (!named.equals(nodes().primaryOf(shard).orElse(null))) {
                    return Optional.of(address + " reports " + named + " as the primary of shard " + shard);
                }
                if (!field(fields, "flags").equals("master")) {
                    return Optional.of(address + " sees shard " + shard + " as " + field(fields, "flags"));
                }
                if (Integer.parseInt(field(fields, "num-other-sentinels")) != Site.CONTROL_HOSTS - 1) {
                    return Optional.of(address + " does not know all Sentinels of shard " + shard);
                }
                boolean replicas = ((List<?>) probe.command("SENTINEL", "REPLICAS", "s" + shard))
                                .stream()
                                        .filter(each ->
                                                field((List<?>) each, "flags").equals("slave"))
                                        .count()
                        == layout.replicas();
                return replicas
                        ? Optional.empty()
                        : Optional.of(address + " does not see all replicas of shard " + shard + " as healthy");
            } catch (JedisException e) {
                return Optional.of("the Sentinel at " + address + " does not answer (" + e.getMessage() + ")");
            }
        }

        private static String field(List<?> fields, String name) {
            int at = fields.indexOf(name);
            return at < 0 ? "" : String.valueOf(fields.get(at + 1));
        }
    }

    private SentinelGroup(BenchSetup layout, Site site) {
        this.layout = layout;
        this.site = site;
    }

    /** Starts the group and waits until it is healthy. */
    public static SentinelGroup start(BenchSetup layout, Site site, Duration downAfter) {
        SentinelGroup group = new SentinelGroup(layout, site);
        try {
            group.startNodes();
            for (int i = 1; i <= Site.CONTROL_HOSTS; i++) {
                group.sentinels.add(group.new Sentinel(i, downAfter));
            }
            group.sentinels.forEach(Sentinel::start);
            group.awaitHealthy();
            return group;
        } catch (IOException e) {
            group.close();
            throw new BenchFailure("The Sentinels' files cannot be written: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            group.close();
            throw e;
        }
    }

    private void startNodes() {
        for (int i = 0; i < layout.nodes(); i++) {
            int port = FreePorts.reserve();
            RedisServerOptions options = RedisServerOptions.in(directory.path().resolve("redis-" + port), port)
                    .withSyncGuard(false)
                    .withLine("cluster-enabled no")
                    .withLine("repl-diskless-sync yes")
                    .withLine("repl-diskless-sync-delay 0");
            servers.add(new RedisServer(layout.binary(), site.place(options, i)));
        }
        servers.forEach(RedisServer::start);
        servers.forEach(server -> server.awaitAnswering(NODE_TIMEOUT));
        for (int i = layout.shards(); i < servers.size(); i++) {
            HostAndPort primary = servers.get(i % layout.shards()).address();
            try (RedisProbe probe = new RedisProbe(servers.get(i).address())) {
                probe.command("REPLICAOF", primary.getHost(), Integer.toString(primary.getPort()));
            }
        }
    }

    /** Returns all nodes. */
    public List<RedisServer> servers() {
        return servers;
    }

    /** Returns the addresses of the Sentinels. */
    public Set<HostAndPort> sentinelAddresses() {
        return sentinels.stream().map(sentinel -> sentinel.address).collect(Collectors.toSet());
    }

    /** Returns the process IDs of the Sentinels. */
    public List<Long> pids() {
        return sentinels.stream().map(sentinel -> sentinel.process.pid()).toList();
    }

    /** Returns the nodes by shard. */
    public StandaloneNodes nodes() {
        return new StandaloneNodes(servers.stream().map(RedisServer::address).toList(), layout.shards());
    }

    /** Sends SIGKILL to one Sentinel. Any will do, because Sentinels elect a leader only for a failover. */
    public void killSentinel() {
        sentinels.get(0).process.destroyForcibly();
    }

    /** Starts every Sentinel that is not running. */
    public void reviveSentinels() {
        sentinels.stream().filter(each -> !each.process.isAlive()).forEach(Sentinel::start);
    }

    /** Waits until every Sentinel sees every shard as healthy, and every replica is in sync. */
    public void awaitHealthy() {
        Polls.until(this::findProblem, "Sentinel", HEAL_TIMEOUT);
    }

    private Optional<String> findProblem() {
        return nodes().findProblem().or(this::findSentinelProblem);
    }

    private Optional<String> findSentinelProblem() {
        for (int shard = 0; shard < layout.shards(); shard++) {
            for (Sentinel sentinel : sentinels) {
                Optional<String> problem = sentinel.findProblem(shard);
                if (problem.isPresent()) {
                    return problem;
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        sentinels.stream()
                .map(each -> each.process)
                .filter(process -> process != null)
                .forEach(Process::destroyForcibly);
        servers.forEach(RedisServer::close);
        servers.forEach(server -> FreePorts.release(server.port()));
        directory.close();
    }
}
