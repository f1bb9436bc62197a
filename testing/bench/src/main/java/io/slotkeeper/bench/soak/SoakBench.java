package io.slotkeeper.bench.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.LoadShape;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.LeaseWatch;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.bench.failover.StreamWatch;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;

/** Runs a cluster under load on an overloaded machine. No node fails, so any failover is a false one. */
public final class SoakBench {
    private static final Duration WRITES_TIMEOUT = Duration.ofSeconds(60);
    private static final int WRITES_BEFORE = 5000;
    private static final int HISTORY_LIMIT = 1000;
    private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);

    private final LoadShape load;
    private final CpuStress stress;
    private final Optional<Long> settleAt;
    private final Consumer<String> progress;
    private final List<String> elections = new ArrayList<>();
    private final Map<String, Long> diagnoses = new TreeMap<>();
    private long sequence;

    /**
     * Creates the benchmark without starting anything.
     *
     * @param stress how much CPU load to apply, and for how long
     * @param settleAt the lease to wait for before the CPU load begins; empty to begin at once
     */
    public SoakBench(LoadShape load, CpuStress stress, Optional<Long> settleAt, Consumer<String> progress) {
        this.load = load;
        this.stress = stress;
        this.settleAt = settleAt;
        this.progress = progress;
    }

    /** Runs the benchmark. */
    public SoakOutcome run(BenchSession session, Supplier<SlotkeeperContender> slotkeeper) {
        progress.accept("starting a cluster");
        return session.with(slotkeeper, this::soak);
    }

    private SoakOutcome soak(SlotkeeperContender cluster) {
        cluster.awaitHealthy();
        readHistory(cluster.client());
        elections.clear();
        diagnoses.clear();
        Map<HostAndPort, String> runIds = runIds(cluster);
        try (StreamWatch stream = StreamWatch.start(cluster.client());
                WriteLoad writers = load.start(cluster.addresses())) {
            writers.awaitMore(WRITES_BEFORE, WRITES_TIMEOUT);
            LeaseWatch watch = new LeaseWatch(cluster.client(), settleAt.orElse(ControlOptions.DEFAULT_LEASE_MILLIS));
            if (settleAt.isPresent()) {
                watch.awaitSettled(any -> true, progress);
                progress.accept("starting with leases of " + watch.allMillis(any -> true) + " ms");
            }
            long begin = System.nanoTime();
            try (Burners busy = Burners.start(stress.burners())) {
                keepBusy(cluster, writers, busy, watch, begin);
            }
            long end = System.nanoTime();
            History history = writers.stop();
            cluster.awaitHealthy();
            readHistory(cluster.client());
            return new SoakOutcome(
                    TimeUnit.NANOSECONDS.toSeconds(end - begin),
                    stress,
                    elections,
                    restartedNodes(runIds, runIds(cluster)),
                    diagnoses,
                    stream.faults(),
                    history.errors(),
                    history.blockedMillis(begin, end),
                    new HistoryChecker(cluster.addresses()).check(history));
        } catch (AssertionError e) {
            throw new BenchFailure(e.getMessage() + " " + cluster.outputTail(), e);
        }
    }

    private static Map<HostAndPort, String> runIds(SlotkeeperContender cluster) {
        Map<HostAndPort, String> runIds = new HashMap<>();
        for (HostAndPort node : cluster.addresses()) {
            try (RedisProbe probe = new RedisProbe(node)) {
                runIds.put(node, probe.info("run_id"));
            }
        }
        return runIds;
    }

    private static List<String> restartedNodes(Map<HostAndPort, String> before, Map<HostAndPort, String> after) {
        return before.keySet().stream()
                .filter(node -> !before.get(node).equals(after.get(node)))
                .map(HostAndPort::toString)
                .sorted()
                .toList();
    }

    private void keepBusy(SlotkeeperContender cluster, WriteLoad writers, Burners busy, LeaseWatch watch, long begin) {
        while (System.nanoTime() - begin < stress.time().toNanos()) {
            long left = stress.time().toNanos() - (System.nanoTime() - begin);
            Polls.pause(Duration.ofNanos(Math.min(left, PROGRESS_INTERVAL.toNanos())));
            busy.requireAlive();
            readHistory(cluster.client());
            progress.accept("busy for " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin) + " s: "
                    + writers.acknowledged() + " writes, " + elections.size() + " false failovers, leases "
                    + watch.allMillis(any -> true) + " ms");
        }
    }

    /** Counts the new events in the history. */
    private void readHistory(CoordinatorClient client) {
        String query = "/v1/history?limit=" + HISTORY_LIMIT + "&since=" + sequence;
        for (JsonNode entry : Json.parse(client.get(query)).path("history")) {
            sequence = Math.max(sequence, entry.path("sequence").asLong());
            String event = Json.text(entry.path("event"));
            if (event.equals("PRIMARY_ELECTED")) {
                elections.add(Json.text(entry.path("code")) + ": " + Json.text(entry.path("text")));
            } else if (event.equals("DECISION_NOTED")) {
                diagnoses.merge(Json.text(entry.path("code")), 1L, Long::sum);
            }
        }
    }
}
