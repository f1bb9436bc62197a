package io.slotkeeper.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.CoordinatorJvms;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.footprint.ProcessUse;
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

    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** The status is polled rarely, because building it for a large cluster loads the coordinator. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private static final double KIB_PER_MIB = 1024;

    private final CoordinatorJvms coordinators;
    private final CoordinatorClient client;
    private final PlayedAgents agents;
    private final int shards;
    private int killed;

    ScaleRun(CoordinatorJvms coordinators, PlayedAgents agents, int shards) {
        this.coordinators = coordinators;
        this.client = new CoordinatorClient(coordinators.addresses());
        this.agents = agents;
        this.shards = shards;
    }

    /** Blocks until all coordinators serve requests and a leader is elected. */
    static void awaitLeader(CoordinatorJvms coordinators) {
        for (CoordinatorClient each : new CoordinatorClient(coordinators.addresses()).each()) {
            await(coordinators, () -> status(each).hasNonNull("leader") ? Optional.empty() : Optional.of("no leader"));
        }
    }

    /** Adopts the cluster. The request is refused until every agent has reported its node, so it is retried. */
    void adopt() {
        await(coordinators, () -> {
            if (Json.text(status(client).path("phase")).equals("waiting")) {
                client.post("/v1/adopt", "{}", LIMIT);
            }
            return complaint();
        });
    }

    private Optional<String> complaint() {
        JsonNode status = status(client);
        String phase = Json.text(status.path("phase"));
        return Health.complaint(status).or(() -> Optional.of(phase).filter(other -> !other.equals("active")));
    }

    private static JsonNode status(CoordinatorClient client) {
        return Json.parse(client.get("/v1/status"));
    }

    private static void await(CoordinatorJvms coordinators, Supplier<Optional<String>> missing) {
        Polls.until(
                () -> {
                    Polls.pause(LOOK_EVERY);
                    try {
                        return missing.get();
                    } catch (CommandFailure e) {
                        return Optional.of(e.getMessage() + " " + coordinators.said());
                    }
                },
                "the coordinators",
                LIMIT);
    }

    /** Connects subscribers that already have the current map, spread evenly over the coordinators. */
    Subscribers subscribe(int count) {
        return Subscribers.join(coordinators.addresses(), OptionalLong.of(version()), count);
    }

    private long version() {
        return Json.parse(client.get("/v1/slots")).path("version").asLong();
    }

    ScaleReport.Row measure(Subscribers crowd, Duration window, int kills) {
        Polls.pause(window.dividedBy(2));
        long lateBefore = agents.lateLeases();
        ScaleReport.Rest rest = rest(window);
        List<Long> orders = new ArrayList<>();
        List<Long> frames = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            // A failover takes two versions: one for the election, and one for the new primary.
            long activated = version() + 2;
            Polls.pause(LOOK_EVERY);
            PlayedAgents.Failover failover = agents.crash(killed++ % shards);
            orders.add(failover.orderedNanos() - failover.reportedNanos());
            frames.add(crowd.awaitLast(activated, LIMIT) - failover.reportedNanos());
            agents.heal();
            await(coordinators, this::complaint);
        }
        return new ScaleReport.Row(
                2 * shards,
                crowd.size(),
                rest,
                Distribution.ofNanos(orders),
                Distribution.ofNanos(frames),
                new ScaleReport.Trouble(agents.lateLeases() - lateBefore, agents.falseFailovers(), crowd.faultCount()));
    }

    private ScaleReport.Rest rest(Duration window) {
        Map<String, ProcessUse> before = new HashMap<>();
        coordinators.pids().forEach((id, pid) -> before.put(id, ProcessUse.of(pid)));
        long reports = agents.reports();
        long from = System.nanoTime();
        Polls.pause(window);
        Duration between = Duration.ofNanos(System.nanoTime() - from);
        long perSecond = (agents.reports() - reports) * 1000 / between.toMillis();
        Map<String, ScaleReport.Use> uses = new HashMap<>();
        coordinators.pids().forEach((id, pid) -> {
            ProcessUse now = ProcessUse.of(pid);
            uses.put(
                    id,
                    new ScaleReport.Use(now.percentOfCoreSince(before.get(id), between), now.rssKib() / KIB_PER_MIB));
        });
        ScaleReport.Use leader = Optional.ofNullable(
                        uses.remove(Json.text(status(client).path("leader"))))
                .orElseThrow(
                        () -> new BenchFailure("The coordinators have lost their leader: this machine is too small for "
                                + 2 * shards + " nodes."));
        return new ScaleReport.Rest(
                perSecond,
                leader,
                Collections.max(uses.values(), Comparator.comparingDouble(ScaleReport.Use::cpuPercent)));
    }
}
