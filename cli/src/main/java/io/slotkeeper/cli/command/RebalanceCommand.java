package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper rebalance}. */
@Command(
        name = "rebalance",
        description = "Rebalances the slots across all shards by weight, online and with the fewest migrations.")
public final class RebalanceCommand extends SlotOperationCommand {
    @Mixin
    SlotPlacementOptions spread = new SlotPlacementOptions();

    @Override
    String kind() {
        return "rebalance";
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        spread.addTo(request);
    }
}
