package io.slotkeeper.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** Lists the commands in the help of {@code slotkeeper}: the daily ones first, and then the others. */
final class CommandList implements IHelpSectionRenderer {
    private static final List<List<String>> DAILY = List.of(
            List.of("quickstart", "Runs a cluster on this machine."),
            List.of("status", "Shows the health of the cluster or the groups."),
            List.of("nodes", "Lists the nodes with their roles and lag."),
            List.of("history", "Shows what has happened, and why."),
            List.of("switchover", "Moves a primary without losing a write."),
            List.of("drain", "Makes a node safe to stop."),
            List.of("rebalance", "Spreads the slots over the shards."),
            List.of("backup", "Backs up the data."),
            List.of("restore", "Restores a backup."),
            List.of("adopt", "Takes over running servers."));

    @Override
    public String render(Help help) {
        Map<String, Help> others = new LinkedHashMap<>(help.subcommands());
        Map<String, String> daily = new LinkedHashMap<>();
        for (List<String> command : DAILY) {
            if (others.remove(command.get(0)) != null) {
                daily.put(command.get(0), command.get(1));
            }
        }
        return help.createTextTable(daily) + String.format("%nAll other commands:%n") + help.commandList(others);
    }
}
