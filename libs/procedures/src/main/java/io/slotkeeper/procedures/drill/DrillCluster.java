package io.slotkeeper.procedures.drill;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.redis.NodeAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The cluster under a drill, accessed through the coordinators' REST API. Methods block. */
final class DrillCluster {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_NANOS = 50_000_000;

    private final CoordinatorClient client;
    private final List<CoordinatorClient> perCoordinator;

    DrillCluster(CoordinatorClient client) {
        this.client = client;
        this.perCoordinator = client.perCoordinator();
    }

    LostWritesDrill lostWrites(DrillTarget target) {
        return new LostWritesDrill(client, target);
    }

    JsonNode status() {
        return Json.parse(client.get("/v1/status"));
    }

    /** Returns the current primary of a shard. */
    Optional<NodeAddress> primaryOf(String shard) {
        return Json.elements(status().path("shards"))
                .filter(each -> Json.text(each.path("id")).equals(shard))
                .map(each -> NodeAddress.of(each.path("primary")))
                .findFirst();
    }

    /** Returns the number of coordinators given with {@code --coordinator}. */
    int coordinatorCount() {
        return perCoordinator.size();
    }

    /**
     * Returns the first health problem, if any. Every listed coordinator must respond, and all must agree on the
     * leader.
     */
    Optional<String> healthProblem() {
        try {
            String leader = "";
            for (CoordinatorClient coordinator : perCoordinator) {
                JsonNode status = Json.parse(coordinator.get("/v1/status"));
                Optional<String> healthProblem = Health.firstProblem(status);
                if (healthProblem.isPresent()) {
                    return healthProblem;
                }
                String reportedLeader = Json.text(status.path("leader"));
                if (!leader.isEmpty() && !leader.equals(reportedLeader)) {
                    return Optional.of("the coordinators do not agree on their leader");
                }
                leader = reportedLeader;
            }
            return Optional.empty();
        } catch (CommandFailure e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Waits until the cluster is healthy.
     *
     * @return the problem that remains at the timeout; empty if the cluster is healthy
     */
    Optional<String> awaitHealthy(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<String> healthProblem = healthProblem();
        while (healthProblem.isPresent() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
            healthProblem = healthProblem();
        }
        return healthProblem;
    }

    /**
     * Requests a fault.
     *
     * @return the coordinator's description of the fault
     * @throws CommandFailure if the fault is refused
     */
    String request(DrilledFault fault, DrillTarget target, Duration hangFor, boolean dryRun) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("fault", fault.apiName());
        switch (fault.role()) {
            case PRIMARY -> body.put("node", target.primaryAgent());
            case REPLICA -> body.put("node", target.replicaAgent());
            case SHARD -> body.put("shard", target.shard());
            case LEADER -> {}
        }
        if (fault.hasDuration()) {
            body.put("forMillis", hangFor.toMillis());
        }
        body.put("dryRun", dryRun);
        return Json.text(Json.parse(client.post("/v1/drills", Json.write(body), REQUEST_TIMEOUT))
                .path("text"));
    }

    /** Returns the sequence number of the newest history event. */
    long latestHistorySequence() {
        return Json.elements(Json.parse(client.get("/v1/history?limit=1")).path("history"))
                .mapToLong(entry -> entry.path("sequence").asLong())
                .max()
                .orElse(0);
    }

    /** Returns what the history reports about the shard's last promotion after the given sequence number. */
    DrillOutcome.Reported promotion(String shard, long since) {
        JsonNode history =
                Json.parse(client.get("/v1/history?limit=1000&since=" + since)).path("history");
        String cause = "";
        Optional<Long> lag = Optional.empty();
        String loss = "-";
        for (JsonNode entry : history) {
            boolean sameShard = Json.text(entry.path("shard")).equals(shard);
            if (sameShard && Json.text(entry.path("event")).equals("PRIMARY_ACTIVATED")) {
                cause = Json.text(entry.path("code"));
                lag = Optional.of(entry.at("/figures/estimatedLossBytes").asLong());
                loss = entry.path("loss").asText("unknown");
            }
        }
        return new DrillOutcome.Reported(cause, lag, loss);
    }

    static CommandFailure refused(String text) {
        return new CommandFailure(ExitCode.FAILED, text);
    }
}
