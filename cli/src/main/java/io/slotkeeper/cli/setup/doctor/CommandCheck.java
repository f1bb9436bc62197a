package io.slotkeeper.cli.setup.doctor;

import io.slotkeeper.agent.health.FailoverChecks;
import io.slotkeeper.cli.setup.host.ServerConfig;
import io.slotkeeper.cli.setup.host.ServerProbe;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks the commands of the agent's {@link FailoverChecks} before there is an agent. What refuses an adoption is a failure here. */
record CommandCheck(ServerProbe server, boolean running) {
    private static final String TOPIC = "commands";

    static List<CheckResult> of(ServerProbe server) throws IOException {
        InventoryNode node = server.node();
        ServerConfig config = server.config();
        String file = server.layout().configFile();
        CommandCheck check = new CommandCheck(server, server.isRunning());
        boolean standalone = node.group().isPresent();
        String role = check.unusable(FailoverChecks.roleCommands(standalone));
        String repair = check.unusable(FailoverChecks.repairCommands(standalone));
        String subject = "The agent of " + node.name();
        String remedy = " Enable or rename them in " + file + ", and grant them to the agent's user.";
        List<CheckResult> findings = new ArrayList<>();
        if (!role.isEmpty()) {
            findings.add(CheckResult.fail(
                    TOPIC, subject + " cannot run commands that a failover needs: " + role + "." + remedy));
        }
        if (!repair.isEmpty()) {
            findings.add(CheckResult.warn(
                    TOPIC,
                    subject + " cannot run commands that switchovers or repairs need: " + repair + "." + remedy));
        }
        String renamed = config.renamedCommands().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        if (!renamed.isEmpty()) {
            findings.add(CheckResult.warn(
                    TOPIC,
                    file + " renames " + renamed + ". The agent gets the new names, which must"
                            + " be the same on all servers. Slot migrations and backups use the original names."));
        }
        return findings.isEmpty()
                ? List.of(CheckResult.ok(TOPIC, "No command that " + node.name() + " needs is disabled or denied."))
                : findings;
    }

    private String unusable(List<String> samples) {
        return samples.stream()
                .filter(this::isUnusable)
                .map(FailoverChecks::commandName)
                .collect(Collectors.joining(", "));
    }

    private boolean isUnusable(String sample) {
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
