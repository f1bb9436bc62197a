package io.slotkeeper.procedures.roll;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.procedures.roll.CommandTemplate.Placeholder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Checks the remaining steps of a roll, so that a foreseeable problem does not stop it halfway. Performs no I/O. */
record RollPreflight(RollStatus status, RollProgress progress, boolean allowDowntime) {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "::1", "localhost");

    /** Returns the warnings, and throws {@link CommandFailure} if the roll cannot be carried out. */
    List<String> check() {
        CommandTemplate command = new CommandTemplate(progress.command());
        checkCluster();
        List<String> warnings = new ArrayList<>();
        for (Step step : Step.remaining(status, progress)) {
            command.checkValues(step.first());
            if (progress.selection().perHost()) {
                checkHost(step, command);
            } else {
                checkNeighbors(step.first(), command, warnings);
            }
            step.nodes().forEach(node -> checkNode(node, warnings));
        }
        return warnings.stream().distinct().toList();
    }

    private void checkCluster() {
        if (!status.hasGroups() && !status.isManagedCluster()) {
            throw CommandFailure.failed("A roll needs a formed cluster that Slotkeeper manages. "
                    + Json.text(status.json().path("text")));
        }
        if (status.nodes().stream().noneMatch(progress.selection()::includes)) {
            throw CommandFailure.failed(
                    "No node is selected. Compare --shard, --group and --zone with `slotkeeper nodes`.");
        }
        for (String shard : progress.selection().shards()) {
            if (status.nodes().stream().noneMatch(node -> node.shard().equals(shard))) {
                throw CommandFailure.failed("There is no " + status.nameOf(shard) + ". See `slotkeeper status`.");
            }
        }
    }

    private void checkHost(Step step, CommandTemplate command) {
        for (Placeholder placeholder : command.used()) {
            if (!placeholder.describesHost()) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "With --per-host, the command runs once for all nodes of a host, so it cannot use "
                                + placeholder.text() + ".");
            }
        }
        List<String> shards = step.nodes().stream()
                .map(RollNode::shard)
                .filter(shard -> !shard.isEmpty())
                .toList();
        for (String shard : shards) {
            if (shards.indexOf(shard) != shards.lastIndexOf(shard)) {
                throw CommandFailure.failed(
                        "Host " + step.first().host() + " has several nodes of " + status.nameOf(shard)
                                + ", which must not stop together. Restart one node at a time, without --per-host.");
            }
        }
    }

    /** A command that knows only the host restarts the wrong node there, or primaries that were not drained. */
    private void checkNeighbors(RollNode node, CommandTemplate command, List<String> warnings) {
        List<Placeholder> used = command.used();
        boolean ambiguous = used.contains(Placeholder.HOST)
                && used.stream().allMatch(Placeholder::describesHost)
                && status.nodes().stream()
                                .filter(other -> other.host().equals(node.host()))
                                .count()
                        > 1;
        if (ambiguous) {
            String text = "Several nodes run on " + node.host() + ", and the command names only the host. Add {port}"
                    + " or {name} to it, or add --per-host if it restarts all nodes of a host.";
            // A loopback address does not tell where a node runs.
            if (!LOOPBACK.contains(node.host())) {
                throw CommandFailure.failed(text);
            }
            warnings.add(text);
        }
    }

    private void checkNode(RollNode node, List<String> warnings) {
        status.managementProblem(node).ifPresent(problem -> {
            throw CommandFailure.failed("A roll cannot restart " + node.label() + " safely, because " + problem
                    + ". Adopt it, or select other nodes with --shard, --group or --zone.");
        });
        String shard = status.nameOf(node.shard());
        if (status.isIrreplaceable(node)) {
            if (!allowDowntime) {
                throw CommandFailure.failed(
                        "No replica can take over from " + node.label() + ", the primary of " + shard
                                + ". Add a replica with a priority above 0, or accept the outage with --allow-downtime.");
            }
            warnings.add("No replica can take over " + shard + ". It is unavailable while " + node.label()
                    + " restarts, and loses the data that this node has not saved to disk.");
        } else if (status.confirmsWrites(node.shard())
                && status.promotable(node.shard()).size() == 1
                && (node.isPrimary() || !node.isStandby())) {
            warnings.add("Writes to " + shard + " cannot be confirmed while one of its nodes restarts, because it has"
                    + " only one replica for the in-sync set.");
        }
        Arrays.stream(Placeholder.values())
                .filter(placeholder -> !placeholder.isPlainFor(node))
                .forEach(placeholder -> warnings.add(placeholder.variable() + " is not set for " + node.label()
                        + ", because a shell could misread its value."));
    }
}
