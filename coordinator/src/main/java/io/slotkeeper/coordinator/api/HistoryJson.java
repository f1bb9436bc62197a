package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts the history, and adds to each promotion what it has lost. The replication lag before a failover is neither an upper nor a lower
 * bound, so the loss is unknown until the former primary's agent has reported it.
 */
final class HistoryJson {
    private static final Pattern PROMOTION = Pattern.compile(" replaced (.+?) as primary of ");
    private static final Pattern REPORT = Pattern.compile("^Former primary (.+?\\)): ");

    private HistoryJson() {}

    static List<ObjectNode> of(List<HistoryEntry> history) {
        List<ObjectNode> all = new ArrayList<>();
        Map<String, ObjectNode> lastReplacements = new HashMap<>();
        for (HistoryEntry entry : history) {
            ObjectNode json = ApiJson.historyEntry(entry);
            if (entry.event().equals(RecordType.PRIMARY_ACTIVATED.name())) {
                // Only a switchover pauses writes.
                json.put("loss", entry.stats().containsKey("blockedMicros") ? LostWrites.NONE : LostWrites.UNKNOWN);
                nodeIn(entry, PROMOTION).ifPresent(former -> lastReplacements.put(former, json));
            } else {
                nodeIn(entry, REPORT)
                        .map(lastReplacements::remove)
                        .filter(promotion -> promotion.path("loss").asText().equals(LostWrites.UNKNOWN))
                        .ifPresent(failover -> {
                            String loss = entry.code().equals("NO_WRITES_LOST")
                                    ? LostWrites.NONE
                                    : LostWrites.amountIn(entry.text());
                            json.put("loss", loss)
                                    .set("corrects", failover.put("loss", loss).get("sequence"));
                        });
            }
            all.add(json);
        }
        return all;
    }

    /** Events name a node only in their text. */
    private static Optional<String> nodeIn(HistoryEntry entry, Pattern pattern) {
        return pattern.matcher(entry.text())
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }
}
