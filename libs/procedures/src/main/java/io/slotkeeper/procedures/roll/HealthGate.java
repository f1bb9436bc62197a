package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets a roll continue only while the cluster is healthy, and its primaries change only as planned. */
final class HealthGate {
    private final RollCluster cluster;
    private final Poller poller;
    private final Selection selection;
    private final Map<String, RollNode> primaries = new HashMap<>();

    HealthGate(RollCluster cluster, Poller poller, Selection selection) {
        this.cluster = cluster;
        this.poller = poller;
        this.selection = selection;
    }

    /** Waits until everything but the given nodes is healthy, and throws {@link CommandFailure} otherwise. */
    void pass(Duration timeout, List<RollNode> except) {
        cluster.await(poller, timeout, status -> {
                    RollStatus rest = status.scopeOf(selection).without(except);
                    rest.nodes().stream().filter(RollNode::isPrimary).forEach(this::checkPrimary);
                    return rest.problem();
                })
                .ifPresent(problem -> {
                    throw new CommandFailure(ExitCode.FAILED, "A health check failed: " + Sentences.end(problem));
                });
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
        if (known != null && !cluster.lastElectionCause(primary.shard()).equals("FAILBACK")) {
            throw unplanned(primary, primary.label() + " has replaced " + known.label());
        }
        if (primary.runId().isEmpty()) {
            primaries.remove(primary.shard());
        } else {
            primaries.put(primary.shard(), primary);
        }
    }

    private CommandFailure unplanned(RollNode primary, String change) {
        return new CommandFailure(
                ExitCode.FAILED,
                "The primary of " + cluster.latest().nameOf(primary.shard()) + " changed unexpectedly: " + change
                        + ". See `slotkeeper history`.");
    }
}
