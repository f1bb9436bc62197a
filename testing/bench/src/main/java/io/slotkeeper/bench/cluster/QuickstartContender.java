package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.Signals;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/**
 * Runs {@code slotkeeper quickstart} in a separate JVM. The coordinator and the agents share that JVM, and the nodes
 * are its child processes. Quickstart restarts killed nodes itself.
 */
public final class QuickstartContender extends SlotkeeperContender {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);

    private final BenchDirectory directory;
    private final ChildJvm process;
    private final HostAndPort topologyPort;

    private QuickstartContender(BenchPorts ports, BenchSetup layout, BenchDirectory directory, ChildJvm process) {
        super(ports, layout);
        this.directory = directory;
        this.process = process;
        this.topologyPort = new HostAndPort(HOST, ports.topology());
    }

    /** Starts the cluster and waits until it is writable. */
    public static QuickstartContender start(BenchSetup layout) {
        return start(layout, RESTART_DELAY);
    }

    /** Starts the cluster with a custom delay before killed nodes are restarted. */
    public static QuickstartContender start(BenchSetup layout, Duration restartDelay) {
        return start(layout, restartDelay, List.of());
    }

    /** Starts a cluster that protects confirmed writes. */
    public static QuickstartContender startConfirming(BenchSetup layout) {
        return start(layout, RESTART_DELAY, List.of("--write-safety=confirmed"));
    }

    private static QuickstartContender start(BenchSetup layout, Duration restartDelay, List<String> flags) {
        BenchPorts ports = BenchPorts.find(layout.nodes());
        BenchDirectory directory = BenchDirectory.create();
        ChildJvm process = ChildJvm.start(
                layout.commandPrefix(),
                "quickstart",
                directory.path(),
                LauncherOptions.unlimited(LauncherOptions.QUICKSTART),
                Stream.concat(arguments(layout, ports, restartDelay).stream(), flags.stream())
                        .toList());
        QuickstartContender started = new QuickstartContender(ports, layout, directory, process);
        try {
            process.awaitLine("READY ", START_TIMEOUT);
            return started;
        } catch (BenchFailure e) {
            started.close();
            throw e;
        }
    }

    private static List<String> arguments(BenchSetup layout, BenchPorts ports, Duration restartDelay) {
        return List.of(
                "quickstart",
                "--shards=" + layout.shards(),
                "--replicas=" + layout.replicas(),
                "--redis-port=" + ports.redis(),
                "--http-port=" + ports.http(),
                "--cluster-port=" + ports.cluster(),
                "--raft-port=" + ports.raft(),
                "--topology-port=" + ports.topology(),
                "--restart-delay=" + restartDelay.toMillis() + "ms",
                "--redis-server=" + layout.binary().path());
    }

    @Override
    public long kill(HostAndPort primary) {
        ProcessHandle handle = processOf(primary);
        long now = System.nanoTime();
        handle.destroyForcibly();
        return now;
    }

    /** Suspends a node's process with SIGSTOP. Its agent then kills it. */
    public void freeze(HostAndPort primary) {
        Signals.send("STOP", processOf(primary).pid());
    }

    /** Returns the port on which any Redis Cluster client can discover the nodes. */
    public HostAndPort topologyPort() {
        return topologyPort;
    }

    @Override
    public String outputTail() {
        return process.outputTail();
    }

    /** Returns the process behind a port, according to its {@code INFO}. */
    private ProcessHandle processOf(HostAndPort node) {
        process.requireAlive();
        try (RedisProbe probe = new RedisProbe(node)) {
            long pid = Long.parseLong(probe.info("process_id"));
            return ProcessHandle.of(pid)
                    .orElseThrow(() -> new BenchFailure("The redis-server at " + node + " reports PID " + pid
                            + ", but there is no such process. Is another redis-server on that port?"));
        }
    }

    /** Only checks that quickstart is running, because quickstart restarts the node itself. */
    @Override
    public void revive(HostAndPort node) {
        process.requireAlive();
    }

    @Override
    public void close() {
        process.close();
        directory.close();
    }
}
