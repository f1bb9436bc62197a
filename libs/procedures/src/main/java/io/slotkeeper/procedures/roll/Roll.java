package io.slotkeeper.procedures.roll;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Restarts the selected nodes one {@link Step} at a time, and stops at the first problem. It checks the health of the
 * cluster before each step and after the last. Progress messages go to standard error. Methods block; use each instance
 * for one run.
 */
public final class Roll {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** A cluster that is unhealthy before the roll has changed anything is refused after this time. */
    private static final Duration FIRST_CHECK_TIMEOUT = Duration.ofSeconds(3);

    private final RollSettings settings;
    private final Terminal terminal;
    private final RollCluster cluster;
    private final StateFile stateFile;
    private final List<String> warnings = new ArrayList<>();
    private final StopSignal signal = new StopSignal();
    private RollProgress progress;
    private boolean engineChangeConfirmed;

    /**
     * Checks the command and reads the status.
     *
     * @throws CommandFailure if the command is invalid, or no coordinator answers
     */
    public Roll(CoordinatorClient client, RollSettings settings, Terminal terminal) {
        settings.command().ifPresent(CommandTemplate::check);
        this.settings = settings;
        this.terminal = terminal;

        this.cluster = new RollCluster(client, new Poller(signal, POLL_INTERVAL));
        this.stateFile = StateFile.of(settings, cluster.latest().clusterId());
    }

    /**
     * Makes the first checks of a run and reports the order, without changing anything.
     *
     * @throws CommandFailure if the saved roll conflicts with the settings
     */
    public RollReport dryRun() {
        return report(this::check);
    }

    /**
     * Runs the roll until it is complete, a problem occurs, or the signal arrives.
     *
     * @throws CommandFailure if the saved roll conflicts with the settings, or is running
     */
    public RollReport run(StopSignal stop) {
        var _ = stop.received().thenAccept(signal::stop);
        if (Json.text(cluster.latest().json().path("access")).equals("read")) {
            throw CommandFailure.failed("A roll needs an admin token. Name one with --api-token-file.");
        }
        return stateFile.locked(() -> report(() -> {
            awaitEarlierCommand();
            check();
            runSteps();
        }));
    }

    /** Starts or resumes a roll, and reports its state after the action. */
    private RollReport report(Runnable action) {
        progress = Resumption.decide(settings, cluster.latest().clusterId(), stateFile.read(), Instant.now());
        if (progress.doneCount() > 0) {
            terminal.message("Resuming the roll, with " + progress.doneCount() + " of its nodes done.");
        }
        try {
            action.run();
            return RollReport.of(cluster.latest(), progress, warnings, Optional.empty());
        } catch (CommandFailure e) {
            return RollReport.of(cluster.latest(), progress, warnings, Optional.of(e));
        }
    }

    /** The command of a killed run could otherwise restart its node after this run has promoted it. */
    private void awaitEarlierCommand() {
        progress.process().filter(ShellCommand::isRunning).ifPresent(process -> {
            String name = "command of the previous run (process " + process.pid() + ")";
            terminal.message("Waiting for the " + name + ".");
            cluster.poller()
                    .await(
                            settings.timeouts().node(),
                            () -> Optional.of(name).filter(_ -> ShellCommand.isRunning(process)))
                    .ifPresent(running -> {
                        throw CommandFailure.failed("The " + running + " is still running. Wait for it, or stop it.");
                    });
        });
    }

    private void check() {
        cluster.refresh();
        warnings.addAll(preflight());
        warnings.forEach(warning -> terminal.message("Warning: " + warning));
        List<RollNode> begun = Step.remaining(cluster.latest(), progress).stream()
                .filter(step -> step.isBegun(progress))
                .flatMap(step -> step.nodes().stream())
                .toList();
        Duration timeout =
                Collections.min(List.of(FIRST_CHECK_TIMEOUT, settings.timeouts().settle()));
        cluster.awaitHealthy(progress.selection(), timeout, begun);
    }

    private List<String> preflight() {
        return new RollPreflight(cluster.latest(), progress, settings.allowDowntime()).check();
    }

    private void runSteps() {

        stateFile.write(progress);
        String place = "";
        try {
            for (List<Step> steps = Step.remaining(cluster.latest(), progress);
                    !steps.isEmpty();
                    steps = Step.remaining(cluster.latest(), progress)) {
                Step step = Step.next(steps, settings.parallel(), progress);
                place = " at " + step.label();
                // Nodes may have joined or left since the first check.
                preflight();
                confirmEngineChange(step);
                int total = progress.doneCount()
                        + steps.stream().mapToInt(each -> each.nodes().size()).sum();
                terminal.message("[" + (progress.doneCount() + 1) + "/" + total + "] Restarting " + step.label() + ".");
                new StepRun(settings, cluster, progress, stateFile, terminal, step).run();
                step.in(cluster.latest())
                        .nodes()
                        .forEach(node -> terminal.message(node.label() + " has restarted with version " + node.version()
                                + " and " + node.condition() + "."));
                place = " after " + step.label();
                cluster.awaitHealthy(progress.selection(), settings.timeouts().settle(), List.of());
            }
        } catch (CommandFailure e) {
            // Ctrl-C also reaches the command, whose failure may be noticed first.

            throw new CommandFailure(
                    signal.isStopped() ? signal.await() : e.exitCode(),
                    "Stopped" + place + ". " + e.getMessage() + " To continue, run the command again with --resume.",
                    e);
        }
        progress.finish();
        stateFile.write(progress);
    }

    /** Until a primary is switched over, a replica can return to the former engine with a full sync. */
    private void confirmEngineChange(Step step) {
        for (RollNode node : step.nodes()) {
            Optional<RollNode> successor = cluster.latest().successorWithOtherEngine(node);
            if (successor.isPresent() && !engineChangeConfirmed) {
                String warning = "The next step cannot be undone by another roll. It moves the primary of "
                        + cluster.latest().nameOf(node.shard())
                        + " from " + node.engine() + " to " + successor.get().engine() + ", whose files and full syncs "
                        + node.engine()
                        + " may be unable to read. A rollback then needs `slotkeeper import` into new servers; see docs/operations.md.";
                warnings.add(warning);
                terminal.message("Warning: " + warning);
                if (!settings.consent().getAsBoolean()) {
                    throw CommandFailure.failed("The change of the engine was not confirmed.");
                }
                engineChangeConfirmed = true;
            }
        }
    }
}
