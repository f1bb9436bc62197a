package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.roll.RollSettings.Timeouts;
import java.util.List;
import java.util.Optional;

/**
 * Carries out one {@link Step}, or the rest of one that an earlier run has begun.
 *
 * <pre>
 * 1  Drain the nodes. A primary is switched over.
 * 2  Check that the rest of the cluster is healthy.
 * 3  Run the command.
 * 4  Wait until each node is a new process and stays in sync. The leader then ends its drain.
 * </pre>
 *
 * <p>A resumed step continues at 4 if its nodes have restarted, and otherwise at 1.
 */
final class StepRun {
    private final RollContext roll;
    private final RollProgress progress;
    private final Timeouts timeouts;
    private final Step step;
    private final StepDrains drains;

    /** The run IDs of the nodes while all are in sync; empty while one is not. */
    private List<String> steadyRunIds = List.of();

    private long steadyNanos;

    StepRun(RollContext roll, Step step) {
        this.roll = roll;
        this.progress = roll.progress();
        this.timeouts = roll.settings().timeouts();
        this.step = step;
        this.drains = new StepDrains(roll);
    }

    /** Runs the step. A {@link CommandFailure} describes the problem and the state in which the nodes are left. */
    void run() {
        try {
            if (!isRestartedByEarlierRun()) {
                List<RollNode> pending = pendingNodes();
                drain(pending);
                runCommands(pending);
            }
            awaitNewProcesses();
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exitCode(), Sentences.end(e.getMessage()) + " " + drains.leave(step), e);
        }
        progress.complete(step);
        roll.save();
    }

    /** The earlier command may have only just ended, so the agents get a moment to report the new processes. */
    private boolean isRestartedByEarlierRun() {
        return step.nodes().stream().allMatch(progress::wasCommandRunFor)
                && roll.cluster()
                        .await(
                                roll.poller(),
                                timeouts.steady().multipliedBy(2),
                                status -> step.in(status).nodes().stream()
                                        .filter(node -> !progress.hasRestarted(node) && !node.isLoading())
                                        .map(RollNode::label)
                                        .findFirst())
                        .isEmpty();
    }

    /** Returns the nodes that the command must restart. One for a whole host restarts all of them again. */
    private List<RollNode> pendingNodes() {
        return current().nodes().stream()
                .filter(node -> progress.selection().perHost() || !progress.hasRestarted(node))
                .toList();
    }

    private void drain(List<RollNode> pending) {
        for (RollNode node : pending) {
            drains.drain(node);
            if (node.isPrimary()) {
                roll.health().expectChangeOf(node.shard());
            }
        }
        roll.health().pass(timeouts.settle(), current().nodes());
    }

    private void runCommands(List<RollNode> pending) {
        List<RollNode> nodes = new Step(pending).in(roll.cluster().latest()).nodes();
        nodes.forEach(drains::verify);
        roll.poller().checkSignal();
        progress.beginCommand(nodes);
        roll.save();
        (progress.selection().perHost() ? nodes.subList(0, 1) : nodes).forEach(this::runCommand);
    }

    private void runCommand(RollNode node) {
        ShellCommand command = new ShellCommand(
                new CommandTemplate(progress.command()).render(node),
                CommandTemplate.environment(
                        roll.settings().environment(),
                        node,
                        progress.selection().perHost()),
                roll.stateFile().newOutputFile());
        roll.poller().checkSignal();
        command.run(roll.poller(), timeouts.node(), roll.terminal().err(), process -> {
            progress.setProcess(process);
            roll.save();
        });
    }

    private void awaitNewProcesses() {
        long start = System.nanoTime();
        Optional<String> problem = roll.cluster().await(roll.poller(), timeouts.node(), status -> {
            List<RollNode> nodes = step.in(status).nodes();
            if (Poller.hasElapsed(start, timeouts.restart())
                    && nodes.stream().anyMatch(node -> node.stillRuns(progress.oldRunId(node)))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The command succeeded, but the old server process still runs after "
                                + Poller.text(timeouts.restart()) + " (--restart-timeout).");
            }
            return unsteady(
                    nodes,
                    nodes.stream()
                            .flatMap(node -> problemOf(status, node).stream())
                            .findFirst());
        });
        if (problem.isPresent()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The restart was not complete after " + Poller.text(timeouts.node()) + " (--timeout): "
                            + Sentences.end(problem.get()));
        }
    }

    private Optional<String> problemOf(RollStatus status, RollNode node) {
        return status.syncProblem(node)
                .or(() -> progress.hasRestarted(node)
                        ? Optional.empty()
                        : Optional.of(node.label() + " has not restarted"))
                .or(() -> progress.holdsDrainOf(node)
                        ? Optional.of("the leader has not ended the drain of " + node.label())
                        : Optional.empty());
    }

    /** A status is a heartbeat old, and a package upgrade may restart a server twice, so one good status is too few. */
    private Optional<String> unsteady(List<RollNode> nodes, Optional<String> problem) {
        List<String> runIds = problem.isPresent()
                ? List.of()
                : nodes.stream().map(RollNode::runId).toList();
        if (!runIds.equals(steadyRunIds)) {
            steadyRunIds = runIds;
            steadyNanos = System.nanoTime();
        }
        return problem.or(() -> Poller.hasElapsed(steadyNanos, timeouts.steady())
                ? Optional.empty()
                : Optional.of(step.label() + " has only just come back"));
    }

    private Step current() {
        return step.in(roll.cluster().latest());
    }
}
