package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.setup.doctor.CheckResult;
import io.slotkeeper.cli.setup.doctor.Prerequisites;
import io.slotkeeper.cli.setup.host.Change;
import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Port;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** One run of {@code install}: checks the host, shows the plan, carries it out, and waits until the services listen. */
record Installation(Machine machine, Bundle bundle, Terminal terminal) {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 500;

    void run(boolean dryRun, boolean restartWithData, boolean overwrite) {
        InstallPlan plan = inspect();
        String host = bundle.host().name();
        if (!plan.changes().isEmpty()) {
            terminal.line("Changes on " + host + ":");
        }
        for (Change change : plan.changes()) {
            terminal.line("  " + change.summary());
            change.details().forEach(line -> terminal.line("      " + line));
        }
        if (!plan.conflicts().isEmpty() && !overwrite) {
            throw refusal(
                    String.join("\n", plan.conflicts())
                            + "\nMake such changes in the inventory or its secrets, and repeat `slotkeeper setup`. To discard them, add --overwrite.");
        }
        if (!plan.serversInUse().isEmpty() && !restartWithData) {
            throw refusal(String.join(", and ", plan.serversInUse())
                    + ". These changes need a restart, after which clients need the"
                    + " bundle's Redis password. To allow that, add --restart-with-data. Without a restart, `slotkeeper rotate password` changes"
                    + " a password, and tls-port in the inventory turns TLS on.");
        }
        if (dryRun && !plan.changes().isEmpty()) {
            terminal.line("This was a dry run. Nothing was changed.");
            return;
        }
        plan.changes().forEach(Installation::apply);
        if (!dryRun) {
            awaitServices();
        }
        terminal.line(
                plan.changes().isEmpty()
                        ? host + " is up to date."
                        : host
                                + " is installed. When all hosts are, check the result with `slotkeeper doctor --wait 2m`.");
        plan.notes().forEach(terminal::line);
        if (!plan.serversInUse().isEmpty()) {
            terminal.line(
                    "A server that Slotkeeper did not manage before rejects writes until you run `slotkeeper adopt`.");
        }
    }

    private InstallPlan inspect() {
        try {
            List<CheckResult> findings = new Prerequisites(machine, bundle).check();
            findings.stream()
                    .filter(finding -> finding.level() == CheckResult.Level.WARN)
                    .forEach(finding -> finding.print(terminal));
            refuseIfAny(findings.stream()
                    .filter(finding -> finding.level() == CheckResult.Level.FAIL)
                    .map(CheckResult::text)
                    .toList());
            InstallPlan plan = new InstallPlan(machine, bundle);
            refuseIfAny(plan.obstacles());
            return plan;
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot inspect this host (" + e + "). Nothing was changed.", e);
        }
    }

    private static void refuseIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw refusal(String.join("\n", problems));
        }
    }

    private static CommandFailure refusal(String reason) {
        return new CommandFailure(ExitCode.FAILED, reason + " Nothing was changed.");
    }

    private static void apply(Change change) {
        try {
            change.action().run();
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The step \"" + change.summary() + "\" has failed: "
                            + (e.getClass() == IOException.class ? e.getMessage() : e)
                            + "\nThe steps before it are done. Correct the cause, and repeat this command.",
                    e);
        }
    }

    /** systemd reports a JVM as started before it has read its settings. These ports open without the other hosts. */
    private void awaitServices() {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        try {
            for (Port port : Port.of(bundle, bundle.host())) {
                if (port.number() == bundle.namespace().port(Port.API)
                        || bundle.nodes().stream().anyMatch(node -> node.httpPort() == port.number())) {
                    await(port, deadline);
                }
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot check the services (" + e + ").", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for the services.", e);
        }
    }

    private void await(Port port, long deadline) throws IOException, InterruptedException {
        String process = machine.property(port.unit(), "MainPID");
        while (!machine.isListening(port.host().address(), port.number())) {
            if (System.nanoTime() - deadline > 0
                    || !machine.property(port.unit(), "MainPID").equals(process)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        port.unit() + " has exited or does not open port " + port.number() + ". See `journalctl -u "
                                + port.unit() + "`.");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
