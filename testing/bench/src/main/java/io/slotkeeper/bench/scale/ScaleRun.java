package io.slotkeeper.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.CoordinatorJvms;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.footprint.ProcessUsage;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.stream.Subscribers;
import io.slotkeeper.commandline.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * One coordinator group with a given number of agents. It adopts their cluster and is then measured. Not thread-safe.
 */
final class ScaleRun {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The status is polled rarely, because building it for a large cluster loads the coordinator. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final double KIB_PER_MIB = 1024;

    private final CoordinatorJvms coordinators;
    private final CoordinatorClient client;
    private final SimulatedAgents agents;
    private final int shards;
    private int killed;

    ScaleRun(CoordinatorJvms coordinators, SimulatedAgents agents, int shards) {
        this.coordinators = coordinators;
        this.client = new CoordinatorClient(coordinators.addresses());
        this.agents = agents;
        this.shards = shards;
    }

    /** Blocks until all coordinators serve requests and a leader is elected. */
    static void awaitLeader(CoordinatorJvms coordinators) {
        for (CoordinatorClient each : new CoordinatorClient(coordinators.addresses()).perCoordinator()) {
            await(coordinators, () -> status(each).hasNonNull("leader") ? Optional.empty() : Optional.of("no leader"));
        }
    }

    /** Adopts the cluster. The request is refused until every agent has reported its node, so it is retried. */
    void adopt() {
        await(coordinators, () -> {
            if (Json.text(status(client).path("phase")).equals("waiting")) {
                client.post("/v1/adopt", "{}", TIMEOUT);
            }
            return findProblem();
        });
    }

    private Optional<String> findProblem() {
        JsonNode status = status(client);
        String phase = Json.text(status.path("phase"));
        return Health.firstProblem(status).or(() -> Optional.of(phase).filter(other -> !other.equals("active")));
    }

    private static JsonNode status(CoordinatorClient client) {
        return Json.parse(client.get("/v1/status"));
    }

    private static void await(CoordinatorJvms coordinators, Supplier<Optional<String>> problem) {
        Polls.until(
                () -> {
                    Polls.pause(POLL_INTERVAL);
                    try {
                        return problem.get();
                    } catch (CommandFailure e) {
                        return Optional.of(e.getMessage() + " " + coordinators.outputTail());
                    }
                },
                "the coordinators",
                TIMEOUT);
    }

    /** Connects subscribers that already have the current map, spread evenly over the coordinators. */
    Subscribers subscribe(int count) {
        return Subscribers.connect(coordinators.addresses(), OptionalLong.of(version()), count);
    }

    private long version() {
        return Json.parse(client.get("/v1/slots")).path("version").asLong();
    }

    ScaleReport.Row measure(Subscribers subscribers, Duration window, int kills) {
        Polls.pause(window.dividedBy(2));
        long lateBefore = agents.lateLeases();
        ScaleReport.IdleStats rest = rest(window);
        List<Long> commandNanos = new ArrayList<>();
        List<Long> frames = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            // A failover takes two versions: one for the election, and one for the new primary.
            long activated = version() + 2;
            Polls.pause(POLL_INTERVAL);
            SimulatedAgents.Failover failover = agents.crash(killed++ % shards);
            commandNanos.add(failover.commandNanos() - failover.reportedNanos());
            frames.add(subscribers.awaitLast(activated, TIMEOUT) - failover.reportedNanos());
            agents.heal();
            await(coordinators, this::findProblem);
        }
        return new ScaleReport.Row(
                2 * shards,
                subscribers.size(),
                rest,
                Distribution.ofNanos(commandNanos),
                Distribution.ofNanos(frames),
                new ScaleReport.Problems(
                        agents.lateLeases() - lateBefore, agents.falseFailovers(), subscribers.faultCount()));
    }

    private ScaleReport.IdleStats rest(Duration window) {
        Map<String, ProcessUsage> before = new HashMap<>();
        coordinators.pids().forEach((id, pid) -> before.put(id, ProcessUsage.of(pid)));
        long reports = agents.reports();
        long from = System.nanoTime();
        Polls.pause(window);
        Duration between = Duration.ofNanos(System.nanoTime() - from);
        long perSecond = (agents.reports() - reports) * 1000 / between.toMillis();
        Map<String, ScaleReport.Usage> uses = new HashMap<>();
        coordinators.pids().forEach((id, pid) -> {
            ProcessUsage now = ProcessUsage.of(pid);
            uses.put(
                    id,
                    new ScaleReport.Usage(now.percentOfCoreSince(before.get(id), between), now.rssKib() / KIB_PER_MIB));
        });
        ScaleReport.Usage leader = Optional.ofNullable(
                        uses.remove(Json.text(status(client).path("leader"))))
                .orElseThrow(
                        () -> new BenchFailure("The coordinators have lost their leader: this machine is too small for "
                                + 2 * shards + " nodes."));
        return new ScaleReport.IdleStats(
                perSecond,
                leader,
                Collections.max(uses.values(), Comparator.comparingDouble(ScaleReport.Usage::cpuPercent)));
    }
}
