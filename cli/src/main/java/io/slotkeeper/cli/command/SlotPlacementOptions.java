package io.slotkeeper.cli.command;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The flags that distribute slots over shards. Weights are not stored: each operation uses only its own. */
final class SlotPlacementOptions {
    @Option(
            names = "--weight",
            paramLabel = "SHARD=WEIGHT",
            split = ",",
            description = "Comma-separated relative slot shares. Unlisted shards have weight 1.")
    Map<String, Double> weights = new TreeMap<>();

    @Option(
            names = "--placement",
            paramLabel = "balanced|ring|merged",
            defaultValue = "balanced",
            description = "balanced: even shares, fewest migrations; ring: consistent hashing; merged: even"
                    + " shares, one slot range per shard. Default: ${DEFAULT-VALUE}.")
    String placement;

    void addTo(Map<String, Object> request) {
        addTo(request, Set.of());
    }

    /**
     * Adds the placement and the weights to a request.
     *
     * @param excluded shards that must not receive slots
     */
    void addTo(Map<String, Object> request, Set<String> excluded) {
        request.put("placement", placement);
        Map<String, Double> all = new TreeMap<>(weights);
        excluded.forEach(shard -> all.put(shard, 0.0));
        if (!all.isEmpty()) {
            request.put("weights", all);
        }
    }
}
