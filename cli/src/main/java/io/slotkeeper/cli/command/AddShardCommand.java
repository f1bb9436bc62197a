package io.slotkeeper.cli.command;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper add-shard}. */
@Command(
        name = "add-shard",
        description = "Forms a new shard from spare nodes, and migrates its share of the slots to it online.")
public final class AddShardCommand extends SlotOperationCommand {
    @Option(
            names = "--nodes",
            paramLabel = "AGENT",
            split = ",",
            description = "Comma-separated agent names or node IDs. Default: any spare nodes.")
    List<String> nodes = List.of();

    @Mixin
    SlotPlacementOptions spread = new SlotPlacementOptions();

    @Override
    String kind() {
        return "add-shard";
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        spread.addTo(request);
        if (!nodes.isEmpty()) {
            request.put("nodes", nodes);
        }
    }
}
