package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.agent.health.FailoverChecks;
import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.host.ServerConfig;
import io.slotkeeper.cli.setup.host.ServerProbe;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Port;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks that {@code install} and {@code doctor} share. They need no other host. */
public record Prerequisites(Machine machine, Bundle bundle) {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    public List<CheckResult> check() throws IOException {
        Optional<String> unusable = whyUnusable();
        if (unusable.isPresent()) {
            return List.of(CheckResult.fail("host", unusable.get()));
        }
        List<ServerProbe> servers = new ArrayList<>();
        for (InventoryNode node : bundle.nodes()) {
            ServerProbe server = ServerProbe.of(machine, bundle, node);
            if (!server.layout().inPlace() && !machine.isLoaded(server.layout().unit())) {
                return List.of(
                        CheckResult.fail(
                                "host",
                                server.layout().unit() + " is missing or masked. Install the package of "
                                        + bundle.inventory().server()
                                        + ", or correct \"server\" in the inventory. Red Hat's packages serve only port 6379."));
            }
            servers.add(server);
        }
        List<CheckResult> findings = new ArrayList<>();
        findings.add(CheckResult.ok("host", "This is " + bundle.host().name() + ", and its packages are installed."));
        List<Bundle> others = InstallPlan.installedBundles(machine).stream()
                .filter(other ->
                        !other.namespace().name().equals(bundle.namespace().name()))
                .toList();
        others.forEach(other -> overlap(other).ifPresent(findings::add));
        findings.addAll(unlistedServices(others));
        findings.addAll(unlistedServerFiles());
        findings.addAll(ports(servers));
        findings.add(certificates(Instant.now()));
        for (ServerProbe server : servers) {
            findings.addAll(commands(server));
        }
        return findings;
    }

    private Optional<String> whyUnusable() throws IOException {
        Host host = bundle.host();
        if (!machine.isRoot()) {
            return Optional.of("This command needs root.");
        }
        if (!machine.hasAddress(host.address())) {
            return Optional.of(
                    "This bundle is for " + host.name() + ", but " + host.address() + " is not an address of this host,"
                            + " or resolves to a loopback address. Use this host's bundle, or correct the inventory or /etc/hosts.");
        }
        if (!Files.isDirectory(machine.path("/run/systemd/system"))) {
            return Optional.of("This host does not run systemd.");
        }
        if (!machine.isLoaded(bundle.namespace().coordinatorUnit())
                || !Files.isDirectory(machine.path("/usr/share/slotkeeper/systemd"))) {
            return Optional.of(
                    "Slotkeeper's units are missing or masked. Install Slotkeeper's package; the archive is not enough.");
        }
        Path ca = machine.path(bundle.namespace().caFile());
        if (Files.exists(ca)
                && Collections.disjoint(authorities(Files.readString(ca)), authorities(bundle.secret(Bundle.CA)))) {
            return Optional.of(
                    "This host trusts another CA than the bundle's, so the bundle may belong to another installation. Run"
                            + " `slotkeeper setup` with the original directory, or give this one a name and a port-offset. To install it anyway, delete "
                            + bundle.namespace().caFile() + ".");
        }
        return Optional.empty();
    }

    private static List<String> authorities(String pem) {
        return Stream.of(pem.split("(?<=-----END CERTIFICATE-----)"))
                .map(String::strip)
                .filter(block -> !block.isEmpty())
                .toList();
    }

    private Optional<CheckResult> overlap(Bundle other) {
        Set<Integer> taken =
                Port.of(other, other.host()).stream().map(Port::number).collect(Collectors.toSet());
        return Port.of(bundle, bundle.host()).stream()
                .filter(port -> taken.contains(port.number()))
                .findFirst()
                .map(
                        port -> CheckResult.fail(
                                "ports",
                                "Port " + port + " belongs to the installation in "
                                        + other.namespace().file("") + ". Installations that share a host need"
                                        + " their own port-offset and server ports. The name and port-offset of an installation cannot change."));
    }

    private List<CheckResult> unlistedServices(List<Bundle> others) throws IOException {
        List<String> known = new ArrayList<>();
        for (Bundle each : Stream.concat(Stream.of(bundle), others.stream()).toList()) {
            each.nodes().forEach(node -> known.add(node.agentUnit()));
            if (each.hasCoordinator()) {
                known.add(each.namespace().coordinatorUnit());
            }
        }
        // The installation removes a coordinator that has left the inventory.
        InstallPlan.installedBundle(machine, bundle.namespace())
                .filter(Bundle::hasCoordinator)
                .ifPresent(before -> known.add(before.namespace().coordinatorUnit()));
        return fileNames("/etc/systemd/system/multi-user.target.wants", "slotkeeper-{agent@*,coordinator}.service")
                .stream()
                // A named installation may share the host with one that was installed by hand.
                .filter(unit -> bundle.namespace().isDefault() && !known.contains(unit))
                .map(
                        unit -> CheckResult.fail(
                                "host",
                                unit + " is enabled, but the inventory does not list it."
                                        + " Add it to the inventory, or take it out of service and run `systemctl disable --now` on it."))
                .toList();
    }

    private List<CheckResult> unlistedServerFiles() throws IOException {
        String directory = bundle.namespace().serverDirectory();
        List<String> listed =
                bundle.nodes().stream().map(bundle.namespace()::serverFile).toList();
        return fileNames(directory, "*.yaml").stream()
                .map(name -> directory + "/" + name)
                .filter(file -> !listed.contains(file))
                .map(file -> CheckResult.fail(
                        "host",
                        file + " runs an agent, but the inventory does not list its server."
                                + " Add it to the inventory, or take the server out of service and delete the file."))
                .toList();
    }

    private List<String> fileNames(String directory, String glob) throws IOException {
        List<String> names = new ArrayList<>();
        if (Files.isDirectory(machine.path(directory))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(machine.path(directory), glob)) {
                files.forEach(file -> names.add(file.getFileName().toString()));
            }
        }
        return names;
    }

    private List<CheckResult> ports(List<ServerProbe> servers) throws IOException {
        List<Port> ports = Port.of(bundle, bundle.host());
        String address = bundle.host().address();
        List<Port> taken = new ArrayList<>();
        Set<Integer> ofRunningAgents = new HashSet<>();
        Set<Integer> ofOtherAgents = new HashSet<>();
        for (InventoryNode node : bundle.nodes()) {
            boolean running = Files.exists(machine.path(bundle.namespace().serverFile(node)))
                    || machine.isRunning(node.agentUnit());
            Port.of(bundle, node).forEach(port -> (running ? ofRunningAgents : ofOtherAgents).add(port.number()));
        }
        for (Port port : ports) {
            if (!port.unit().isEmpty()
                    && !ofRunningAgents.contains(port.number())
                    && (ofOtherAgents.contains(port.number()) || !machine.isRunning(port.unit()))
                    && machine.isListening(address, port.number())) {
                taken.add(port);
            }
        }
        for (ServerProbe server : servers) {
            if (!server.layout().inPlace() && !server.isRunning()) {
                // A server also listens on the loopback address.
                Port.of(bundle, server.node()).stream()
                        .filter(port -> port.unit().isEmpty())
                        .filter(port -> machine.isListening(address, port.number())
                                || machine.isListening("127.0.0.1", port.number()))
                        .forEach(taken::add);
            }
        }
        List<CheckResult> findings = taken.stream()
                .map(port ->
                        CheckResult.fail("ports", "Another process uses port " + port + ". `ss -ltnp` shows which."))
                .toList();
        String numbers =
                ports.stream().map(Port::number).sorted().map(String::valueOf).collect(Collectors.joining(", "));
        return findings.isEmpty()
                ? List.of(CheckResult.ok("ports", "No other process uses " + numbers + "."))
                : findings;
    }

    private CheckResult certificates(Instant now) {
        Instant expiry = Instant.MAX;
        for (String name : bundle.secrets().keySet().stream()
                .filter(each -> each.endsWith(".crt"))
                .toList()) {
            X509Certificate certificate;
            try {
                certificate = PemCertificates.parse(name, bundle.secret(name)).getFirst();
            } catch (CertificateException e) {
                return CheckResult.fail("secrets", name + " in the bundle is damaged. Run `slotkeeper setup` again.");
            }
            if (now.isBefore(certificate.getNotBefore().toInstant())) {
                return CheckResult.fail(
                        "clock", name + " is not valid yet. The clock of this host or of the workstation is wrong.");
            }
            Instant end = certificate.getNotAfter().toInstant();
            expiry = end.isBefore(expiry) ? end : expiry;
        }
        String text = "The certificates are valid until " + expiry + ".";
        return now.plus(EXPIRY_WARNING).isBefore(expiry)
                ? CheckResult.ok("secrets", text)
                : new CheckResult(
                        now.isBefore(expiry) ? CheckResult.Level.WARN : CheckResult.Level.FAIL,
                        "secrets",
                        text + " Run `slotkeeper setup` again, and install the new bundle.");
    }

    /** Checks the commands of the agent's {@link FailoverChecks} before there is an agent. What refuses an adoption is a failure here. */
    private static List<CheckResult> commands(ServerProbe server) throws IOException {
        InventoryNode node = server.node();
        ServerConfig config = server.config();
        String file = server.layout().configFile();
        boolean running = server.isRunning();
        boolean standalone = node.group().isPresent();
        String role = unusable(server, running, FailoverChecks.roleCommands(standalone));
        String repair = unusable(server, running, FailoverChecks.repairCommands(standalone));
        String subject = "The agent of " + node.name();
        String remedy = " Enable or rename them in " + file + ", and grant them to the agent's user.";
        List<CheckResult> findings = new ArrayList<>();
        if (!role.isEmpty()) {
            findings.add(CheckResult.fail(
                    "commands", subject + " cannot run commands that a failover needs: " + role + "." + remedy));
        }
        if (!repair.isEmpty()) {
            findings.add(CheckResult.warn(
                    "commands",
                    subject + " cannot run commands that switchovers or repairs need: " + repair + "." + remedy));
        }
        String renamed = config.renamedCommands().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        if (!renamed.isEmpty()) {
            findings.add(CheckResult.warn(
                    "commands",
                    file + " renames " + renamed + ". The agent gets the new names, which must"
                            + " be the same on all servers. Slot migrations and backups use the original names."));
        }
        return findings.isEmpty()
                ? List.of(
                        CheckResult.ok("commands", "No command that " + node.name() + " needs is disabled or denied."))
                : findings;
    }

    private static String unusable(ServerProbe server, boolean running, List<String> samples) {
        return samples.stream()
                .filter(sample -> isUnusable(server, running, sample))
                .map(FailoverChecks::commandName)
                .collect(Collectors.joining(", "));
    }

    private static boolean isUnusable(ServerProbe server, boolean running, String sample) {
        List<String> words = new ArrayList<>(List.of(sample.split(" ")));
        words.set(0, server.config().renamedCommands().getOrDefault(words.get(0), words.get(0)));
        if (words.get(0).isEmpty()) {
            return true;
        }
        words.addAll(0, List.of("ACL", "DRYRUN", server.node().access().user().orElse("default")));
        try {
            ServerReply dryRun = running ? server.ask(words.toArray(String[]::new)) : null;
            // A denial is a string that gives the reason. An error means that the dry run itself is not possible.
            return dryRun != null && !dryRun.isError() && !dryRun.text().equals("OK");
        } catch (IOException e) {
            // The installation plan reports a server that does not answer.
            return false;
        }
    }
}
