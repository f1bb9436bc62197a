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
    public List<Finding> examine(Duration wait) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        List<Finding> prerequisites = new Prerequisites(machine, bundle).check();
        if (prerequisites.get(0).level() == Finding.Level.FAIL) {
            return prerequisites;
        }
        boolean installed = Files.exists(machine.path(bundle.namespace().installedBundle()));
        boolean listen = !installed && !wait.isZero();
        OutboundCheck outbound = new OutboundCheck(machine, bundle, OutboundCheck.neededPorts(bundle));
        InboundCheck inbound = new InboundCheck(machine, bundle);
        try (Listeners listeners = new Listeners(listen ? Port.of(bundle, bundle.host()) : List.of())) {
            while (true) {
                List<Finding> changing = new ArrayList<>(outbound.check(installed || listen));
                if (installed) {
                    changing.add(inbound.ofServices());
                    changing.addAll(new InstalledChecks(machine, bundle).check());
                } else if (listen) {
                    changing.addAll(inbound.ofListeners(listeners.callers()));
                } else {
                    changing.add(Finding.warn(
                            "inbound", "Not tested. Run this command with --wait 1m on all hosts at the same time."));
                }
                if (!Finding.anyFailed(changing) || System.nanoTime() - deadline >= 0) {
                    List<Finding> findings = new ArrayList<>(prerequisites);
                    findings.addAll(plan(installed));
                    findings.add(timeService());
                    findings.addAll(changing);
                    return findings;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private List<Finding> plan(boolean installed) throws IOException {
        InstallPlan plan = new InstallPlan(machine, bundle);
        List<Finding> findings = new ArrayList<>();
        plan.obstacles().forEach(obstacle -> findings.add(Finding.fail("server", obstacle)));
        plan.conflicts().forEach(conflict -> findings.add(Finding.fail("files", conflict)));
        plan.serversInUse()
                .forEach(usage -> findings.add(
                        Finding.warn("server", usage + ", so `slotkeeper install` needs --restart-with-data.")));
        if (installed) {
            findings.add(
                    plan.changes().isEmpty()
                            ? Finding.ok(
                                    "files",
                                    "The settings, the secrets, their rights and the services match the bundle.")
                            : Finding.fail(
                                    "files",
                                    "The host differs from the bundle. `slotkeeper install` would: "
                                            + plan.changes().stream()
                                                    .map(Change::summary)
                                                    .collect(Collectors.joining("; "))
                                            + "."));
        }
        return findings;
    }

    private Finding timeService() {
        try {
            return machine.run("timedatectl", "show", "--value", "--property", "NTPSynchronized")
                            .strip()
                            .equals("yes")
                    ? Finding.ok("clock", "This host's clock is synchronized.")
                    : Finding.warn("clock", "This host's clock is not synchronized. Enable NTP.");
        } catch (IOException e) {
            return Finding.warn("clock", "timedatectl cannot tell whether this host's clock is synchronized.");
        }
    }
}
