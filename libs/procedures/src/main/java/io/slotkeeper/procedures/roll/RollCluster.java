package io.slotkeeper.procedures.roll;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.RestPaths;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The cluster under a roll, accessed through the coordinators' REST API. Methods block. Not thread-safe. */
final class RollCluster {
    /** A leader election can delay a request by this long. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    private final CoordinatorClient client;
    private RollStatus latest;

    /** Reads the first status. */
    RollCluster(CoordinatorClient client) {
        this.client = client;
        this.latest = read();
    }

    private RollStatus read() {
        return new RollStatus(Json.parse(client.get("/v1/status")));
    }

    /** Returns the status that was read last. */
    RollStatus latest() {
        return latest;
    }

    RollStatus refresh() {
        RollStatus status = read();
        if (!status.clusterId().equals(latest.clusterId())) {
            throw new CommandFailure(ExitCode.FAILED, "a coordinator of another cluster has answered");
        }
        latest = status;
        return status;
    }

    /**
     * Waits until a check of the status finds no problem, and returns the one that remains at the timeout. The command
     * may reboot a coordinator's host, so a failed request is only another problem.
     */
    Optional<String> await(Poller poller, Duration timeout, Function<RollStatus, Optional<String>> check) {
        return poller.await(timeout, () -> {
            try {
                refresh();
            } catch (CommandFailure e) {
                return Optional.of(e.getMessage());
            }
            return check.apply(latest);
        });
    }

    /** Drains a node unless any node of its shard is drained, and returns the coordinator's sentence. */
    String drain(RollNode node, Duration switchoverTimeout) {
        return post(
                node,
                Map.of("exclusive", true, "timeoutMillis", switchoverTimeout.toMillis()),
                REQUEST_TIMEOUT.plus(switchoverTimeout));
    }

    void undrain(RollNode node) {
        post(node, Map.of("undo", true), REQUEST_TIMEOUT);
    }

    private String post(RollNode node, Map<String, Object> body, Duration timeout) {
        String path = "/v1/nodes/" + RestPaths.segment(node.id()) + "/drain";
        return Json.text(
                Json.parse(client.post(path, Json.write(body), timeout)).path("text"));
    }

    /** Returns the reason code of the shard's latest election; empty if the history has none. */
    String lastElectionCause(String shard) {
        return Json.elements(Json.parse(client.get("/v1/history")).path("history"))
                .filter(entry -> Json.text(entry.path("event")).equals("PRIMARY_ELECTED")
                        && Json.text(entry.path("shard")).equals(shard))
                .map(entry -> Json.text(entry.path("code")))
                .reduce("", (earlier, later) -> later);
    }
}
