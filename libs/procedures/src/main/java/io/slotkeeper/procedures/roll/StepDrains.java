package io.slotkeeper.procedures.roll;

import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drains the nodes of a step, and ends those drains when the roll stops. The leader grants one drain per shard, so a
 * drain is also the lock that keeps other rolls away from the shard.
 */
final class StepDrains {
    /** The refusals that a migration, a slow replica or a leader election causes for a moment. */
    private static final Set<String> TRANSIENT =
            Set.of("OPERATION_IN_PROGRESS", "NO_ELIGIBLE_REPLICA", "REPLICA_NOT_IN_SYNC", "PRIMARY_DOWN", "TIMED_OUT");

    private static final int UNAVAILABLE = 503;

    /** Each failed switchover pauses the writes for its whole timeout. */
    private static final int MAX_SWITCHOVERS = 3;

    private final RollContext roll;
    private final RollProgress progress;
    private int failedSwitchovers;

    StepDrains(RollContext roll) {
        this.roll = roll;
        this.progress = roll.progress();
    }

    /** Waits until the node is safe to stop, and throws {@link CommandFailure} otherwise. */
    void drain(RollNode node) {
        if (node.shard().isEmpty() || roll.cluster().latest().isIrreplaceable(node)) {
            return;
        }
        Optional<String> problem = roll.cluster()
                .await(roll.poller(), roll.settings().timeouts().settle(), status -> request(status, node.id()))
                .or(() -> roll.cluster()
                        .await(
                                roll.poller(),
                                roll.settings().timeouts().settle(),
                                status -> status.node(node.id())
                                                .filter(current -> current.isDrained() && !current.isPrimary())
                                                .isPresent()
                                        ? Optional.empty()
                                        : Optional.of("the status does not show it as a drained replica")));
        if (problem.isPresent()) {
            throw notDrained(ExitCode.FAILED, node, problem.get());
        }
    }

    /**
     * Throws {@link CommandFailure} unless the node is still safe to stop. The health check after the drains excludes
     * it, and a node that needed no drain may have been released or given a role since.
     */
    void verify(RollNode node) {
        RollStatus status = roll.cluster().latest();
        boolean downtimeAccepted = roll.settings().allowDowntime() && status.isIrreplaceable(node);
        boolean needsDrain = !node.shard().isEmpty() && !downtimeAccepted;
        status.managementProblem(node)
                .or(() -> Optional.of(
                                "it is an undrained " + node.role() + " of " + status.nameOf(node.shard()) + " now")
                        .filter(_ -> needsDrain && (node.isPrimary() || !node.isDrained())))
                .ifPresent(problem -> {
                    throw notDrained(ExitCode.FAILED, node, problem);
                });
    }

    /** Requests the drain unless this roll holds it, and returns why another attempt is needed. */
    private Optional<String> request(RollStatus status, String id) {
        RollNode node = status.node(id)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "Node " + id + " has left the cluster."));
        if (!status.isActive(node.shard())) {
            return Optional.of(status.nameOf(node.shard()) + " is not active");
        }
        if (progress.holdsDrainOf(node)) {
            if (!node.isPrimary()) {
                return Optional.empty();
            }
            // An earlier run did not learn that its switchover had failed.
            roll.cluster().undrain(node);
        }
        progress.claimDrain(node);
        roll.save();
        try {
            String answer =
                    roll.cluster().drain(node, roll.settings().timeouts().switchover());
            if (node.isPrimary()) {
                roll.terminal().message(answer);
            }
            return Optional.empty();
        } catch (ProblemException e) {
            return onRefusal(node, e);
        }
    }

    private Optional<String> onRefusal(RollNode node, ProblemException refusal) {
        if (refusal.exitCode() != ExitCode.OUTCOME_UNKNOWN) {
            progress.releaseDrain(node);
            roll.save();
        }
        if (refusal.code().equals("TIMED_OUT")) {
            failedSwitchovers++;
        }
        // The drain of a failed switchover ends only after the refusal.
        boolean ownDrain = refusal.code().equals("NODE_DRAINED") && failedSwitchovers > 0;
        boolean passing = ownDrain || TRANSIENT.contains(refusal.code()) || refusal.status() == UNAVAILABLE;
        if (!passing || failedSwitchovers >= MAX_SWITCHOVERS) {
            throw notDrained(refusal.exitCode(), node, refusal.getMessage());
        }
        return Optional.of(refusal.getMessage());
    }

    private static CommandFailure notDrained(ExitCode code, RollNode node, String reason) {
        return new CommandFailure(code, node.label() + " could not be drained: " + Sentences.end(reason));
    }

    /**
     * Ends the drains of nodes that the command has left untouched, because their shards may have no other replica to
     * promote. Returns sentences about the state of the nodes.
     */
    String leave(Step step) {
        try {
            return step.in(roll.cluster().refresh()).nodes().stream()
                    .map(this::leave)
                    .collect(Collectors.joining(" "));
        } catch (CommandFailure e) {
            return "The state of " + step.label() + " is unknown, and it may still be drained. "
                    + Sentences.end(e.getMessage());
        }
    }

    private String leave(RollNode node) {
        boolean drained = node.isDrained();
        boolean untouched = node.stillRuns(progress.oldRunId(node));
        if (progress.holdsDrainOf(node) && untouched && node.isInSync()) {
            roll.cluster().undrain(node);
            drained = false;
        }
        if (!drained) {
            progress.releaseDrain(node);
            roll.save();
        }
        String process = untouched ? " has not restarted," : progress.hasRestarted(node) ? " has restarted," : "";
        return node.label() + process + " " + node.condition() + (process.isEmpty() ? "" : ",") + " and is "
                + (drained ? "still drained." : "not drained.")
                + (progress.hasRestarted(node) ? " The command will not run for it again." : "");
    }
}
