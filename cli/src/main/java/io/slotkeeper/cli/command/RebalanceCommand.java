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
    SpreadOptions spread = new SpreadOptions();

    @Override
    String kind() {
        return "rebalance";
    }

    @Override
    public void describe(Map<String, Object> request) {
        spread.describe(request);
    }
}
