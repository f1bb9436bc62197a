package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates slots from shard to shard during switchovers, while one process fails at a time. Clients send every command
 * to a standalone server too, and both replies must be equal.
 *
 * <p>Unlike a comparison at the end, this also detects keys that reappear or are missing briefly.
 */
class MirroredMoveIT {
    private static final String TIME = "slotkeeper.mirror.time";
    private static final String FAULTS = "slotkeeper.mirror.faults";
    private static final String MOVE = "{\"kind\":\"move\",\"slots\":\"0-%d\",\"shard\":\"%s\"}";
    /** More slots than fit into one slot batch. */
    private static final int SLOTS = 1500;

    private static final int SHARDS = 3;
    private static final int CLIENTS = 3;
    /** Longer than a lease, and longer than the write pause of a cutover. */
    private static final int LONGEST_FAULT_MILLIS = 4500;

    private enum Fault {
        NONE,
        AGENT_STOPPED,
        AGENT_KILLED,
        LEADER_STOPPED,
        LEADER_KILLED,
        NODE_STOPPED,
        NODE_KILLED,
        NODE_SHUT_DOWN,
        HOST_STOPPED,
        HOST_KILLED
    }

    private final Random random = StormSeed.random("faults");
    /** The numbers of requested and of completed migrations. */
    private final AtomicInteger rounds = new AtomicInteger();

    private final AtomicInteger moves = new AtomicInteger();
    private volatile boolean running = true;

    @Test
    void theClusterRepliesLikeAStandaloneServer(@TempDir Path directory) throws Exception {
        Duration time = Duration.parse(System.getProperty(TIME, "PT0S"));
        assumeTrue(!time.isZero(), "this test needs several minutes; enable it with -D" + TIME);
        RedisServerOptions alone =
                RedisServerOptions.in(directory, FreePorts.reserve()).withLine("cluster-enabled no");
        SystemOptions options =
                SystemOptions.of("mirrored", SHARDS, 1).withSeparateAgents().withCoordinators(3);
        try (SystemCluster cluster = SystemCluster.start(options);
                RedisServer standalone =
                        new RedisServer(RedisBinary.find(), alone).start().awaitAnswering(SystemCluster.SOON)) {
            // With s3 empty, a shard receives its first slots and gives up its last ones in every cycle.
            assertThat(cluster.cli("drain-shard", "s3").code()).isZero();
            Map<String, Callable<Number>> tasks = new TreeMap<>();
            tasks.put("moves", () -> move(cluster));
            tasks.put("switchovers", () -> switchOver(cluster));
            tasks.put("faults", () -> inject(cluster, time));
            for (int i = 1; i <= CLIENTS; i++) {
                String name = "client" + i;
                tasks.put("replies to " + name, () -> compare(name, cluster, standalone));
            }
            try {
                runTogether(tasks);
            } finally {
                cluster.keepNodeLogs();
            }
        } finally {
            FreePorts.release(alone.port());
        }
    }

    /** Runs the tasks until one of them ends. Each task must have made progress by then. */
    private void runTogether(Map<String, Callable<Number>> tasks) throws InterruptedException {
        ExecutorService threads = Executors.newCachedThreadPool();
        Map<String, Future<Number>> counts = new TreeMap<>();
        tasks.forEach((name, task) -> counts.put(name, threads.submit(() -> {
            try {
                return task.call();
            } finally {
                running = false;
            }
        })));
        threads.shutdown();
        for (Map.Entry<String, Future<Number>> count : counts.entrySet()) {
            try {
                long done = count.getValue().get().longValue();
                System.out.println(done + " " + count.getKey());
                assertThat(done).as(count.getKey()).isPositive();
            } catch (ExecutionException e) {
                threads.awaitTermination(SystemCluster.START.toSeconds(), TimeUnit.SECONDS);
                throw new AssertionError(count.getKey() + ": " + e.getCause().getMessage(), e.getCause());
            }
        }
    }

    private long compare(String name, SystemCluster cluster, RedisServer standalone) {
        try (MirroredClient client =
                new MirroredClient(name, cluster.addresses(), cluster.login(), standalone.address())) {
            while (running) {
                // Half of the commands go to slots spread over the whole range, most of which do not migrate.
                client.sendCommand(random.nextBoolean() ? 10 * random.nextInt(SLOTS / 10) : 1000 * random.nextInt(17));
                Await.sleepUntilElapsed(System.nanoTime(), Duration.ofMillis(1));
            }
            return client.compared();
        }
    }

    /** Injects faults for the given time. After each fault, migrations must continue without intervention. */
    private int inject(SystemCluster cluster, Duration time) {
        List<Fault> faults = Stream.of(Fault.values())
                .filter(fault -> fault.name().matches(System.getProperty(FAULTS, ".*")))
                .toList();
        int done = 0;
        for (long began = System.nanoTime(); running && System.nanoTime() - began < time.toNanos(); done++) {
            sleepUpTo(500);
            Fault fault = faults.get(random.nextInt(faults.size()));
            JavaProcess leader = cluster.coordinator(cluster.leader());
            String agent = random.nextInt(4) == 0 ? anyAgent() : awaitCutover(cluster);
            System.out.println(Instant.now() + " " + fault + " " + agent + ", after " + moves + " moves");
            inject(cluster, fault, agent, fault.name().startsWith("LEADER") ? leader : cluster.agent(agent));
            cluster.heal();
            int before = moves.get();
            Await.until(
                    SystemCluster.SOON.multipliedBy(2),
                    () -> "another move: " + cluster.rest().get("/v1/status"),
                    () -> moves.get() > before || !running);
        }
        return done;
    }

    private String anyAgent() {
        return "a" + (1 + random.nextInt(2 * SHARDS));
    }

    /**
     * Waits for a cutover, and returns the agent of the source or the target. The cutover takes milliseconds, and
     * follows when the copy disappears from the source's replica list.
     */
    private String awaitCutover(SystemCluster cluster) {
        int next = rounds.get();
        String source = cluster.primary(targetOf(next - 1));
        String target = cluster.primary(targetOf(next));
        try (RedisProbe probe = cluster.probe(source)) {
            for (boolean copying : List.of(true, false)) {
                while (running
                        && rounds.get() == next
                        && probe.command("INFO", "replication").toString().contains("port=0,") != copying) {
                    sleepUpTo(10);
                }
            }
        }
        sleepUpTo(40);
        return random.nextBoolean() ? source : target;
    }

    private static String targetOf(int round) {
        return "s" + (1 + Math.floorMod(round, SHARDS));
    }

    private void inject(SystemCluster cluster, Fault fault, String name, JavaProcess jvm) {
        RedisServer node = cluster.server(name);
        switch (fault) {
            case NONE -> {}
            case AGENT_STOPPED, LEADER_STOPPED -> {
                jvm.freeze();
                sleepUpTo(LONGEST_FAULT_MILLIS);
                jvm.thaw();
            }
            case AGENT_KILLED, LEADER_KILLED -> jvm.kill9();
            case NODE_STOPPED -> stop(node);
            case NODE_KILLED -> {
                node.kill9();
                sleepUpTo(LONGEST_FAULT_MILLIS / 4);
            }
            case NODE_SHUT_DOWN -> node.stop();
            case HOST_STOPPED -> {
                jvm.freeze();
                stop(node);
                jvm.thaw();
            }
            case HOST_KILLED -> {
                jvm.terminateForcibly();
                node.kill9();
                // A primary that restarts before it is replaced serves its old data until its agent is back (safety.md,
                // A5).
                Await.asserted(
                        SystemCluster.SOON,
                        () -> assertThat(cluster.shards()).map(cluster::primary).doesNotContain(name));
                sleepUpTo(LONGEST_FAULT_MILLIS);
            }
        }
    }

    /** Freezes a node for a random time. The node's agent may kill it meanwhile. */
    private void stop(RedisServer node) {
        node.sigstop();
        sleepUpTo(LONGEST_FAULT_MILLIS);
        node.sigcontUnlessKilled();
    }

    private int move(SystemCluster cluster) {
        while (running) {
            String move = MOVE.formatted(SLOTS - 1, targetOf(rounds.incrementAndGet()));
            tryRequest(() -> cluster.rest().post("/v1/operations", move))
                    .ifPresent(
                            operation -> awaitEnd(cluster, operation.path("id").asLong()));
            sleepUpTo(50);
        }
        return moves.get();
    }

    private void awaitEnd(SystemCluster cluster, long id) {
        while (running) {
            sleepUpTo(100);
            Optional<JsonNode> operation = tryRequest(() -> cluster.rest().exchange("/v1/operations/" + id));
            String state = operation.map(known -> known.path("state").asText()).orElse("");
            assertThat(state).as("%s", operation).isNotIn("paused", "aborted");
            if (state.equals("done")) {
                moves.incrementAndGet();
                return;
            }
        }
    }

    private int switchOver(SystemCluster cluster) {
        int done = 0;
        while (running) {
            sleepUpTo(3000);
            String shard = "s" + (1 + random.nextInt(SHARDS));
            if (tryRequest(() -> cluster.rest().promoteNow("switchover", shard, ""))
                    .isPresent()) {
                done++;
            }
        }
        return done;
    }

    /**
     * Returns the body of a successful response. A request can be refused, for example during a cutover, or reach a
     * coordinator that is down.
     */
    private static Optional<JsonNode> tryRequest(Supplier<Rest.Response> request) {
        try {
            return Optional.of(request.get())
                    .filter(answer -> answer.status() < 300)
                    .map(Rest.Response::body);
        } catch (CompletionException unanswered) {
            return Optional.empty();
        }
    }

    /** Sleeps for a random time, which varies the start and the duration of faults. */
    private void sleepUpTo(int millis) {
        Await.sleepUntilElapsed(System.nanoTime(), Duration.ofMillis(random.nextInt(millis)));
    }
}
