package io.slotkeeper.cli.setup.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.setup.host.Change;
import io.slotkeeper.cli.setup.host.HostSettings;
import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.host.ServerProbe;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Port;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.SyncGuard;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        try (InboundCheck inbound = new InboundCheck(machine, bundle)) {
            inbound.listen(listen ? Port.of(bundle, bundle.host()) : List.of());
            while (true) {
                List<CheckResult> changing = new ArrayList<>(outbound.check(installed || listen));
                if (installed) {
                    changing.add(inbound.ofServices());
                    changing.addAll(services());
                } else if (listen) {
                    changing.addAll(inbound.ofListeners());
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

    /** The checks of a host that is installed. */
    private List<CheckResult> services() throws IOException {
        List<CheckResult> findings = new ArrayList<>();
        for (Port port : ports()) {
            if (!machine.isListening(bundle.host().address(), port.number())) {
                findings.add(CheckResult.fail(
                        "ports",
                        "Nothing listens on port " + port + "."
                                + (port.unit().isEmpty() ? "" : " See `journalctl -u " + port.unit() + "`.")));
            }
        }
        for (InventoryNode node : bundle.nodes()) {
            ServerProbe server = ServerProbe.of(machine, bundle, node);
            // The status reports the boot guard of a server that has stayed in place.
            if (!server.layout().inPlace()) {
                findings.add(bootGuard(server.layout().unit()));
            }
            findings.add(rights(server));
        }
        findings.add(status());
        return findings;
    }

    private List<Port> ports() throws IOException {
        List<Port> ports = new ArrayList<>(Port.of(bundle, bundle.host()));
        if (bundle.hasCoordinator() && bundle.inventory().topology().port().isEmpty()) {
            int number = HostSettings.isBesideSentinel(machine, bundle)
                    ? Port.TOPOLOGY_BESIDE_SENTINEL
                    : bundle.namespace().port(Port.TOPOLOGY);
            ports.add(new Port(
                    bundle.host(), number, "topology port", bundle.namespace().coordinatorUnit(), other -> false));
        }
        return ports;
    }

    private CheckResult bootGuard(String unit) throws IOException {
        String start = machine.property(unit, "ExecStart");
        if (!start.contains("--" + FenceValue.SETTING)
                || !start.contains(SyncGuard.SETTING + " " + SyncGuard.UNVERIFIED.value())) {
            return CheckResult.fail(
                    "boot guard", unit + " starts without it. `systemctl cat " + unit + "` shows the drop-ins.");
        }
        return CheckResult.ok("boot guard", unit + " starts with it.");
    }

    private CheckResult rights(ServerProbe server) throws IOException {
        InventoryNode node = server.node();
        String user = server.layout().inPlace()
                ? server.layout().user()
                : machine.property(server.layout().unit(), "User");
        String unit = Files.exists(machine.path(bundle.namespace().serverFile(node)))
                ? bundle.namespace().hostAgentUnit()
                : node.agentUnit();
        if (!machine.property(unit, "User").equals(user)) {
            return CheckResult.fail(
                    "rights",
                    "The agent of " + node.name()
                            + " does not run as the server's user, so it cannot kill a hung server.");
        }
        return server.login().isPresent()
                ? CheckResult.ok("rights", node.name() + " has the bundle's login, and its agent runs as " + user + ".")
                : CheckResult.fail(
                        "rights",
                        node.name() + " does not answer, refuses the bundle's login, or does not ask for it.");
    }

    /** The status includes the results of the agents' failover checks, which also decide an adoption. */
    private CheckResult status() {
        List<URI> urls = bundle.siteUrls();
        JsonNode status;
        try {
            ClientAccess access = ClientAccess.read(
                    null,
                    bundle.secret(Bundle.READ_TOKEN),
                    machine.path(bundle.namespace().caFile()),
                    urls);
            status = Json.parse(new CoordinatorClient(urls, access).get("/v1/status"));
        } catch (CommandFailure e) {
            return CheckResult.fail("status", e.getMessage());
        }
        return Health.firstProblem(status)
                .or(() -> missingMember(status))
                .map(problem -> CheckResult.fail("status", "Not healthy: " + problem))
                .orElse(CheckResult.ok("status", Json.text(status.path("text"))));
    }

    private Optional<String> missingMember(JsonNode status) {
        for (InventoryNode node : bundle.inventory().nodes()) {
            Optional<JsonNode> reported = Json.elements(status.path("nodes"))
                    .filter(each -> Json.text(each.path("agent")).equals(node.name()))
                    .findFirst();
            if (reported.isEmpty()) {
                return Optional.of("the coordinators do not know " + node.name() + ". Install the bundle of its host.");
            }
            if (node.group().isPresent()
                    && !Json.text(reported.get().path("role")).matches("primary|replica")) {
                return Optional.of(
                        node.name() + " has not joined group " + node.group().get() + ". See `slotkeeper nodes`.");
            }
        }
        return bundle.inventory().coordinatorsBeside(bundle.host()).stream()
                .filter(host -> Json.elements(status.path("coordinators"))
                        .noneMatch(each -> Json.text(each.path("id")).equals(host.name())
                                && each.path("present").asBoolean()))
                .map(host -> "coordinator " + host.name() + " is missing. See `slotkeeper coordinator list`.")
                .findFirst();
    }
}
