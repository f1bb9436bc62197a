package io.slotkeeper.core.overview;

import java.util.List;
import java.util.Optional;

/**
 * How the cluster is doing, as its leader sees it.
 *
 * @param ready all slots are owned, and the primary of each takes writes
 * @param phase {@code electing}, {@code gathering}, {@code forming}, {@code active} or {@code degraded}; {@code waiting}
 *     for a wish to adopt; {@code observing}, {@code taking-over} or {@code handing-back} while not in charge
 * @param text one sentence: what is being waited for, or that all is well
 * @param nodes live particulars, by agent name
 * @param shards live particulars, by shard id
 * @param pauses what somebody has paused for maintenance
 * @param operation how the operation that is under way gets on
 * @param warnings what hurts nobody yet, and would after the next change of a primary or of slots
 */
public record ClusterOverview(
        boolean ready,
        String phase,
        String text,
        List<NodeStatus> nodes,
        List<ShardStatus> shards,
        List<Pause> pauses,
        Optional<LiveProgress> operation,
        List<ShardStatus.Finding> warnings) {
    /**
     * A maintenance pause.
     *
     * @param shard shard id; empty for all shards
     * @param leftMillis how much longer
     * @param reason of whoever asked for it; may be empty
     */
    public record Pause(String shard, long leftMillis, String reason) {}

    public ClusterOverview {
        nodes = List.copyOf(nodes);
        shards = List.copyOf(shards);
        pauses = List.copyOf(pauses);
        warnings = List.copyOf(warnings);
    }
}
