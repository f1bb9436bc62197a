package io.slotkeeper.procedures.roll;

import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.roll.RollSettings.Timeouts;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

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
 * <p>A resumed step continues at 4 if its nodes have restarted, and otherwise at 1. The leader grants one drain per shard,
 * so a drain is also the lock that keeps other rolls away from the shard.
 */
final class StepRun {
    /** The refusals that a migration, a slow replica or a leader election causes for a moment. */
    private static final Set<String> TRANSIENT =
            Set.of("OPERATION_IN_PROGRESS", "NO_ELIGIBLE_REPLICA", "REPLICA_NOT_IN_SYNC", "PRIMARY_DOWN", "TIMED_OUT");

    /** Each failed switchover pauses the writes for its whole timeout. */
    private static final int MAX_SWITCHOVERS = 3;

    private final RollSettings settings;
    private final Timeouts timeouts;
    private final RollCluster cluster;
    private final RollProgress progress;
    private final StateFile stateFile;
    private final Terminal terminal;
    private final Step step;
    private int failedSwitchovers;
    /** The run IDs of the nodes while all are in sync; empty while one is not. */
    private List<String> steadyRunIds = List.of();

    private long steadyNanos;

    StepRun(
            RollSettings settings,
            RollCluster cluster,
            RollProgress progress,
            StateFile stateFile,
            Terminal terminal,
            Step step) {
        this.settings = settings;
        this.timeouts = settings.timeouts();
        this.cluster = cluster;
        this.progress = progress;
        this.stateFile = stateFile;
        this.terminal = terminal;
        this.step = step;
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
            throw new CommandFailure(e.exitCode(), RollCluster.sentence(e.getMessage()) + " " + leave(), e);
        }
        progress.complete(step);
        stateFile.write(progress);
    }

    /** The earlier command may have only just ended, so the agents get a moment to report the new processes. */
    private boolean isRestartedByEarlierRun() {
        return step.nodes().stream().allMatch(progress::wasCommandRunFor)
                && cluster.await(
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
            drain(node);
            if (node.isPrimary()) {
                cluster.expectChangeOf(node.shard());
            }
        }
        cluster.awaitHealthy(progress.selection(), timeouts.settle(), current().nodes());
    }

    /** Waits until the node is safe to stop, and throws {@link CommandFailure} otherwise. */
    private void drain(RollNode node) {
        if (node.shard().isEmpty() || cluster.latest().isIrreplaceable(node)) {
            return;
        }
        Function<RollStatus, Optional<String>> shownAsDrained = status -> status.node(node.id())
                        .filter(current -> current.isDrained() && !current.isPrimary())
                        .isPresent()
                ? Optional.empty()
                : Optional.of("the status does not show it as a drained replica");
        Optional<String> problem = cluster.await(timeouts.settle(), status -> request(status, node.id()))
                .or(() -> cluster.await(timeouts.settle(), shownAsDrained));
        if (problem.isPresent()) {
            throw notDrained(ExitCode.FAILED, node, problem.get());
        }
    }

    /** Requests the drain unless this roll holds it, and returns why another attempt is needed. */
    private Optional<String> request(RollStatus status, String id) {
        RollNode node =
                status.node(id).orElseThrow(() -> CommandFailure.failed("Node " + id + " has left the cluster."));
        if (!status.isActive(node.shard())) {
            return Optional.of(status.nameOf(node.shard()) + " is not active");
        }
        if (progress.holdsDrainOf(node)) {
            if (!node.isPrimary()) {
                return Optional.empty();
            }
            // An earlier run did not learn that its switchover had failed.
            cluster.undrain(node);
        }
        progress.claimDrain(node);
        stateFile.write(progress);
        try {
            String answer = cluster.drain(node, timeouts.switchover());
            if (node.isPrimary()) {
                terminal.message(answer);
            }
            return Optional.empty();
        } catch (ProblemException e) {
            return onRefusal(node, e);
        }
    }

    private Optional<String> onRefusal(RollNode node, ProblemException refusal) {
        if (refusal.exitCode() != ExitCode.OUTCOME_UNKNOWN) {
            progress.releaseDrain(node);
            stateFile.write(progress);
        }
        if (refusal.code().equals("TIMED_OUT")) {
            failedSwitchovers++;
        }
        // The drain of a failed switchover ends only after the refusal.
        boolean ownDrain = refusal.code().equals("NODE_DRAINED") && failedSwitchovers > 0;
        boolean passing = ownDrain
                || TRANSIENT.contains(refusal.code())
                || refusal.status() == HttpURLConnection.HTTP_UNAVAILABLE;
        if (!passing || failedSwitchovers >= MAX_SWITCHOVERS) {
            throw notDrained(refusal.exitCode(), node, refusal.getMessage());
        }
        return Optional.of(refusal.getMessage());
    }

    private static CommandFailure notDrained(ExitCode code, RollNode node, String reason) {
        return new CommandFailure(code, node.label() + " could not be drained: " + RollCluster.sentence(reason));
    }

    /**
     * Throws {@link CommandFailure} unless the node is still safe to stop. The health check after the drains excludes
     * it, and a node that needed no drain may have been released or given a role since.
     */
    private void verify(RollNode node) {
        RollStatus status = cluster.latest();
        boolean downtimeAccepted = settings.allowDowntime() && status.isIrreplaceable(node);
        boolean needsDrain = !node.shard().isEmpty() && !downtimeAccepted;
        status.managementProblem(node)
                .or(() -> Optional.of(
                                "it is an undrained " + node.role() + " of " + status.nameOf(node.shard()) + " now")
                        .filter(_ -> needsDrain && (node.isPrimary() || !node.isDrained())))
                .ifPresent(problem -> {
                    throw notDrained(ExitCode.FAILED, node, problem);
                });
    }

    private void runCommands(List<RollNode> pending) {
        List<RollNode> nodes = new Step(pending).in(cluster.latest()).nodes();
        nodes.forEach(this::verify);
        cluster.poller().checkSignal();
        progress.beginCommand(nodes);
        stateFile.write(progress);
        (progress.selection().perHost() ? nodes.subList(0, 1) : nodes).forEach(this::runCommand);
    }

    private void runCommand(RollNode node) {
        ShellCommand command = new ShellCommand(
                new CommandTemplate(progress.command()).render(node),
                CommandTemplate.environment(
                        settings.environment(), node, progress.selection().perHost()),
                stateFile.newOutputFile());
        cluster.poller().checkSignal();
        command.run(cluster.poller(), timeouts.node(), terminal.err(), process -> {
            progress.setProcess(process);
            stateFile.write(progress);
        });
    }

    private void awaitNewProcesses() {
        long start = System.nanoTime();
        Optional<String> problem = cluster.await(timeouts.node(), status -> {
            List<RollNode> nodes = step.in(status).nodes();
            if (Poller.hasElapsed(start, timeouts.restart())
                    && nodes.stream().anyMatch(node -> node.stillRuns(progress.oldRunId(node)))) {
                throw CommandFailure.failed("The command succeeded, but the old server process still runs after "
                        + Poller.text(timeouts.restart()) + " (--restart-timeout).");
            }
            return unsteady(
                    nodes,
                    nodes.stream()
                            .flatMap(node -> problemOf(status, node).stream())
                            .findFirst());
        });
        if (problem.isPresent()) {
            throw CommandFailure.failed("The restart was not complete after " + Poller.text(timeouts.node())
                    + " (--timeout): " + RollCluster.sentence(problem.get()));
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
        return step.in(cluster.latest());
    }

    /**
     * Ends the drains of nodes that the command has left untouched, because their shards may have no other replica to
     * promote. Returns sentences about the state of the nodes.
     */
    private String leave() {
        try {
            return step.in(cluster.refresh()).nodes().stream().map(this::leave).collect(Collectors.joining(" "));
        } catch (CommandFailure e) {
            return "The state of " + step.label() + " is unknown, and it may still be drained. "
                    + RollCluster.sentence(e.getMessage());
        }
    }

    private String leave(RollNode node) {
        boolean drained = node.isDrained();
        boolean untouched = node.stillRuns(progress.oldRunId(node));
        if (progress.holdsDrainOf(node) && untouched && node.isInSync()) {
            cluster.undrain(node);
            drained = false;
        }
        if (!drained) {
            progress.releaseDrain(node);
            stateFile.write(progress);
        }
        String process = untouched ? " has not restarted," : progress.hasRestarted(node) ? " has restarted," : "";
        return node.label() + process + " " + node.condition() + (process.isEmpty() ? "" : ",") + " and is "
                + (drained ? "still drained." : "not drained.")
                + (progress.hasRestarted(node) ? " The command will not run for it again." : "");
    }
}
