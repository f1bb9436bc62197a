package io.slotkeeper.cli.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper remove-shard}. */
@Command(
        name = "remove-shard",
        description = "Migrates all slots of the given shards to the remaining shards online, then removes"
                + " the given shards. Each key moves only once.")
public final class RemoveShardCommand extends SlotOperationCommand {
    @Parameters(arity = "1..*", paramLabel = "SHARD", description = "Shards to remove.")
    List<String> shards;

    @Mixin
    SlotPlacementOptions spread = new SlotPlacementOptions();

    @Override
    String kind() {
        return "remove-shard";
    }

    @Override
    List<Map<String, Object>> requests() {
        List<String> leaving = shards.stream().distinct().toList();
        List<Map<String, Object>> requests = new ArrayList<>();
        for (int i = 0; i < leaving.size(); i++) {
            Map<String, Object> request = new LinkedHashMap<>();
            request.put("kind", kind());
            addFields(request);
            request.put("shard", leaving.get(i));
            // When this operation runs, the earlier shards are already removed, and their IDs would be rejected as
            // unknown.
            Set<String> excluded = new LinkedHashSet<>(dryRun ? leaving : leaving.subList(i + 1, leaving.size()));
            excluded.remove(leaving.get(i));
            spread.addTo(request, excluded);
            requests.add(request);
        }
        return requests;
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        spread.addTo(request);
    }
}
