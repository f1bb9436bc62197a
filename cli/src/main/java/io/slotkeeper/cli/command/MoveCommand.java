package io.slotkeeper.cli.command;

import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper move}. */
@Command(name = "move", description = "Migrates slots with their keys to a shard, online.")
public final class MoveCommand extends SlotOperationCommand {
    @Option(
            names = "--slots",
            paramLabel = "SLOTS",
            required = true,
            description = "Slots and ranges, such as 7,100-199, from any shards.")
    String slots;

    @Option(names = "--to", paramLabel = "SHARD", required = true, description = "Target shard.")
    String to;

    @Override
    String kind() {
        return "move";
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        request.put("slots", slots);
        request.put("shard", to);
    }
}
