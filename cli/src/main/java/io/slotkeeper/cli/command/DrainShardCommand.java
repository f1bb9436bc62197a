package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper drain-shard}. */
@Command(
        name = "drain-shard",
        description = "Migrates all slots of a shard to the other shards online, so that the shard can be removed.")
public final class DrainShardCommand extends SlotOperationCommand {
    @Parameters(paramLabel = "SHARD", description = "Shard to drain.")
    String shard;

    @Mixin
    SlotPlacementOptions spread = new SlotPlacementOptions();

    @Override
    String kind() {
        return "drain-shard";
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        spread.addTo(request);
        request.put("shard", shard);
    }
}
