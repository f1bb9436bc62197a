package io.slotkeeper.core.raftlog;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An event in the cluster's history.
 *
 * @param sequence increases by one with every event
 * @param atMillis wall-clock time on the leader, in milliseconds since 1970
 * @param version the version of the slot map after the event
 * @param shard the affected shard; empty if the event is about a node or the whole cluster
 * @param event the type of the record that caused the event, such as {@code PRIMARY_ACTIVATED}
 * @param code the stable reason code
 * @param text a one-sentence explanation for the operator
 * @param stats measurements, such as {@code detectMicros} and {@code estimatedLossBytes}
 */
public record HistoryEntry(
        long sequence,
        long atMillis,
        long version,
        String shard,
        String event,
        String code,
        String text,
        Map<String, Long> stats) {
    public HistoryEntry {
        stats = Collections.unmodifiableMap(new TreeMap<>(stats));
    }

    HistoryEntry withStat(String name, long value) {
        Map<String, Long> more = new TreeMap<>(stats);
        more.put(name, value);
        return new HistoryEntry(sequence, atMillis, version, shard, event, code, text, more);
    }
}
