package io.slotkeeper.bench.commands;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.data.DataFingerprint;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/**
 * Times commands through REST and the CLI, on a new cluster for each input.
 *
 * @param launcher the {@code slotkeeper} script; without it, the CLI is not measured
 */
public record CommandsBench(BenchSetup layout, int keys, Optional<Path> launcher, Consumer<String> progress) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int REPEATS = 3;
    private static final int TINY_BYTES = 8;
    private static final int HUGE_KEYS = 8;
    /** Together, the huge keys have this many bytes for each key of the large input. */
    private static final int HUGE_BYTES_PER_KEY = 100;

    /** A kind of data, as the count and the size of its strings. */
    private record Input(String name, int keys, int bytes) {}

    /** A command that changes nothing that a repetition would notice. A request without a body is a GET. */
    private record Command(String name, String path, String body, String commandLine) {}

    public CommandsReport run(BenchSession session) {
        Map<String, Map<String, Double>> millis = new LinkedHashMap<>();
        for (Input input : List.of(
                new Input("small", keys / 10, TINY_BYTES),
                new Input("large", keys, TINY_BYTES),
                new Input("huge keys", HUGE_KEYS, (int)
                        Math.min(500_000_000L, (long) keys * HUGE_BYTES_PER_KEY / HUGE_KEYS)))) {
            progress.accept(input.name() + ": " + input.keys() + " keys of " + input.bytes() + " bytes");
            millis.put(
                    input.name(),
                    session.with(
                            () -> ProcessesContender.start(layout, 0, layout::debuggable),
                            cluster -> measure(cluster, input)));
        }
        return new CommandsReport(millis);
    }

    private static List<Command> commands() {
        String operations = "/v1/operations";
        return List.of(
                new Command("status", "/v1/status", "", "status"),
                new Command("history", "/v1/history", "", "history"),
                new Command(
                        "move --dry-run",
                        operations,
                        Json.write(Map.of("kind", "move", "slots", "0-4095", "shard", "s2", "dryRun", true)),
                        "move --slots=0-4095 --to=s2 --dry-run"),
                new Command(
                        "rebalance --by memory --dry-run",
                        operations,
                        Json.write(Map.of("kind", "rebalance", "by", "memory", "dryRun", true)),
                        "rebalance --by=memory --dry-run"),
                new Command("switchover", "/v1/shards/s1/switchover", "{}", "switchover s1"));
    }

    private Map<String, Double> measure(ProcessesContender cluster, Input input) {
        fill(cluster.addresses(), input);
        CoordinatorClient client = cluster.client();
        Map<String, Double> millis = new LinkedHashMap<>();
        for (Command command : commands()) {
            millis.put(command.name() + ", REST", median(cluster, () -> request(client, command)));
            if (launcher.isPresent()) {
                millis.put(command.name() + ", CLI", median(cluster, () -> cli(client, command.commandLine())));
            }
        }
        if (launcher.isPresent()) {
            millis.put("settings set, CLI", time(() -> cli(client, "settings set slowlog-max-len 500")));
            millis.put("users set, CLI", time(() -> cli(client, "users set bench", "--rules=nopass +ping")));
        }
        millis.put("move of 4096 slots, REST", time(() -> move(client)));
        return millis;
    }

    private static void fill(List<HostAndPort> nodes, Input input) {
        byte[] value = new byte[input.bytes()];
        new Random(1).nextBytes(value);
        try (RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.copyOf(nodes))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .build())
                .build()) {
            for (int first = 0; first < input.keys(); first += 10_000) {
                try (ClusterPipeline pipeline = client.pipelined()) {
                    for (int key = first; key < Math.min(input.keys(), first + 10_000); key++) {
                        pipeline.set(("key:" + key).getBytes(StandardCharsets.US_ASCII), value);
                    }
                }
            }
        }
        if (DataFingerprint.count(nodes) != input.keys()) {
            throw new BenchFailure("The cluster has not stored all keys.");
        }
    }

    private static double median(ProcessesContender cluster, Runnable command) {
        double[] millis = new double[REPEATS];
        for (int i = 0; i < REPEATS; i++) {
            cluster.awaitHealthy();
            millis[i] = time(command);
        }
        Arrays.sort(millis);
        return millis[REPEATS / 2];
    }

    private static double time(Runnable command) {
        long from = System.nanoTime();
        command.run();
        return (System.nanoTime() - from) / 1e6;
    }

    private static void request(CoordinatorClient client, Command command) {
        if (command.body().isEmpty()) {
            client.get(command.path());
        } else {
            client.post(command.path(), command.body(), TIMEOUT);
        }
    }

    private static void move(CoordinatorClient client) {
        String body = Json.write(Map.of("kind", "move", "slots", "0-4095", "shard", "s2"));
        String path = "/v1/operations/"
                + Json.parse(client.post("/v1/operations", body, TIMEOUT)).path("id");
        Polls.until(
                () -> Optional.of(Json.text(Json.parse(client.get(path)).path("state")))
                        .filter(state -> !state.equals("done")),
                "the move",
                TIMEOUT,
                POLL);
    }

    private void cli(CoordinatorClient client, String commandLine, String... more) {
        List<String> command = new ArrayList<>(List.of(launcher.orElseThrow().toString()));
        command.addAll(List.of(commandLine.split(" ", -1)));
        command.addAll(List.of(more));
        command.add("--coordinator=" + client.coordinators().get(0));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("SLOTKEEPER_SKIP_BUILD", "1");
        try {
            Process process = ProcessReaper.start(builder);
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new BenchFailure("slotkeeper " + commandLine + " failed: " + output);
            }
        } catch (IOException e) {
            throw new BenchFailure(command.get(0) + " cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        }
    }
}
