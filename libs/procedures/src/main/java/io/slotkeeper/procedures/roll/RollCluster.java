package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster under a roll, accessed through the coordinators' REST API. It lets a roll continue only while the cluster is
 * healthy, and its primaries change only as planned. Methods block. Not thread-safe.
 */
final class RollCluster {
    /** A leader election can delay a request by this long. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    private final CoordinatorClient client;
    private final Poller poller;
    private final Map<String, RollNode> primaries = new HashMap<>();
    private RollStatus latest;

    /** Reads the first status. */
    RollCluster(CoordinatorClient client, Poller poller) {
        this.client = client;
        this.poller = poller;
        this.latest = new RollStatus(client.read("/v1/status"));
    }

    Poller poller() {
        return poller;
    }

    /** Returns the status that was read last. */
    RollStatus latest() {
        return latest;
    }

    RollStatus refresh() {
        RollStatus status = new RollStatus(client.read("/v1/status"));
        if (!status.clusterId().equals(latest.clusterId())) {
            throw CommandFailure.failed("a coordinator of another cluster has answered");
        }
        latest = status;
        return status;
    }

    /**
     * Waits until a check of the status finds no problem, and returns the one that remains at the timeout. The command
     * may reboot a coordinator's host, so a failed request is only another problem.
     */
    Optional<String> await(Duration timeout, Function<RollStatus, Optional<String>> check) {
        return poller.await(timeout, () -> {
            try {
                refresh();
            } catch (CommandFailure e) {
                return Optional.of(e.getMessage());
            }
            return check.apply(latest);
        });
    }

    /** Waits until everything but the given nodes is healthy, and throws {@link CommandFailure} otherwise. */
    void awaitHealthy(Selection selection, Duration timeout, List<RollNode> except) {
        Optional<String> problem = await(timeout, status -> {
            RollStatus rest = status.scopeOf(selection).without(except);
            rest.nodes().stream().filter(RollNode::isPrimary).forEach(this::checkPrimary);
            return rest.problem();
        });
        if (problem.isPresent()) {
            throw CommandFailure.failed("A health check failed: " + sentence(problem.get()));
        }
    }

    /** Accepts the shard's next primary, because the roll itself replaces the current one. */
    void expectChangeOf(String shard) {
        primaries.remove(shard);
    }

    private void checkPrimary(RollNode primary) {
        RollNode known = primaries.get(primary.shard());
        if (known != null && known.id().equals(primary.id())) {
            if (primary.hasRestartedSince(known.runId())) {
                throw unplanned(primary, primary.label() + " has restarted");
            }
            return;
        }
        if (known != null && !lastElectionCause(primary.shard()).equals("FAILBACK")) {
            throw unplanned(primary, primary.label() + " has replaced " + known.label());
        }
        if (primary.runId().isEmpty()) {
            primaries.remove(primary.shard());
        } else {
            primaries.put(primary.shard(), primary);
        }
    }

    private CommandFailure unplanned(RollNode primary, String change) {
        return CommandFailure.failed("The primary of " + latest.nameOf(primary.shard()) + " changed unexpectedly: "
                + change + ". See `slotkeeper history`.");
    }

    /** Drains a node unless any node of its shard is drained, and returns the coordinator's sentence. */
    String drain(RollNode node, Duration switchoverTimeout) {
        ObjectNode body = Json.object().put("exclusive", true).put("timeoutMillis", switchoverTimeout.toMillis());
        return Json.sentence(client.post(drainPath(node), body, REQUEST_TIMEOUT.plus(switchoverTimeout)));
    }

    void undrain(RollNode node) {
        client.post(drainPath(node), Json.object().put("undo", true), REQUEST_TIMEOUT);
    }

    private static String drainPath(RollNode node) {
        return "/v1/nodes/" + CoordinatorClient.segment(node.id()) + "/drain";
    }

    /** Returns the reason code of the shard's latest election; empty if the history has none. */
    private String lastElectionCause(String shard) {
        return Json.elements(client.read("/v1/history").path("history"))
                .filter(entry -> Json.text(entry.path("event")).equals("PRIMARY_ELECTED")
                        && Json.text(entry.path("shard")).equals(shard))
                .map(entry -> Json.text(entry.path("code")))
                .reduce("", (earlier, later) -> later);
    }

    /** Returns a text of the coordinators, which is a clause or a sentence, with one period at its end. */
    static String sentence(String text) {
        return text.endsWith(".") ? text : text + ".";
    }
}
