package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.cli.setup.host.Change;
import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Runs all checks of a host, and repeats them until none fails or the time is up. */
public record Doctor(Machine machine, Bundle bundle) {
    private static final long RETRY_MILLIS = 1000;

    /**
     * Returns the findings of the last round.
     *
     * @param wait how long to repeat failed checks. A host that is not installed listens on its ports meanwhile
     */
    public List<CheckResult> examine(Duration wait) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        List<CheckResult> prerequisites = new Prerequisites(machine, bundle).check();
        if (prerequisites.get(0).level() == CheckResult.Level.FAIL) {
            return prerequisites;
        }
        boolean installed = Files.exists(machine.path(bundle.namespace().installedBundle()));
        boolean listen = !installed && !wait.isZero();
        OutboundCheck outbound = new OutboundCheck(machine, bundle, OutboundCheck.neededPorts(bundle));
        InboundCheck inbound = new InboundCheck(machine, bundle);
        try (Listeners listeners = new Listeners(listen ? Port.of(bundle, bundle.host()) : List.of())) {
            while (true) {
                List<CheckResult> changing = new ArrayList<>(outbound.check(installed || listen));
                if (installed) {
                    changing.add(inbound.ofServices());
                    changing.addAll(new InstalledChecks(machine, bundle).check());
                } else if (listen) {
                    changing.addAll(inbound.ofListeners(listeners.callers()));
                } else {
                    changing.add(CheckResult.warn(
                            "inbound", "Not tested. Run this command with --wait 1m on all hosts at the same time."));
                }
                if (!CheckResult.anyFailed(changing) || System.nanoTime() - deadline >= 0) {
                    List<CheckResult> findings = new ArrayList<>(prerequisites);
                    findings.addAll(plan(installed));
                    findings.add(timeService());
                    findings.addAll(changing);
                    return findings;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private List<CheckResult> plan(boolean installed) throws IOException {
        InstallPlan plan = new InstallPlan(machine, bundle);
        List<CheckResult> findings = new ArrayList<>();
        plan.obstacles().forEach(obstacle -> findings.add(CheckResult.fail("server", obstacle)));
        plan.conflicts().forEach(conflict -> findings.add(CheckResult.fail("files", conflict)));
        plan.serversInUse()
                .forEach(usage -> findings.add(
                        CheckResult.warn("server", usage + ", so `slotkeeper install` needs --restart-with-data.")));
        if (installed) {
            findings.add(
                    plan.changes().isEmpty()
                            ? CheckResult.ok(
                                    "files",
                                    "The settings, the secrets, their rights and the services match the bundle.")
                            : CheckResult.fail(
                                    "files",
                                    "The host differs from the bundle. `slotkeeper install` would: "
                                            + plan.changes().stream()
                                                    .map(Change::summary)
                                                    .collect(Collectors.joining("; "))
                                            + "."));
        }
        return findings;
    }

    private CheckResult timeService() {
        try {
            return machine.run("timedatectl", "show", "--value", "--property", "NTPSynchronized")
                            .strip()
                            .equals("yes")
                    ? CheckResult.ok("clock", "This host's clock is synchronized.")
                    : CheckResult.warn("clock", "This host's clock is not synchronized. Enable NTP.");
        } catch (IOException e) {
            return CheckResult.warn("clock", "timedatectl cannot tell whether this host's clock is synchronized.");
        }
    }
}
