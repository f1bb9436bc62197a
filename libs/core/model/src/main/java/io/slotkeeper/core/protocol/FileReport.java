package io.slotkeeper.core.protocol;

import io.slotkeeper.core.safety.AofEnd;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a {@link DataReport} about the node's files.
 *
 * @param process the name by which a later process will list this one in {@code orderlyPredecessors}; empty if unknown
 * @param syncsEveryWrite whether every write is in the AOF on disk before the node replies or acknowledges it
 * @param orderlyPredecessors the earlier processes since which every process has saved its data and exited in order
 * @param aofEnd how far the AOF goes beyond the history marker. It is known only while the node receives no writes
 */
public record FileReport(
        String process, boolean syncsEveryWrite, List<String> orderlyPredecessors, Optional<AofEnd> aofEnd) {
    /** The report of an agent that knows nothing about the files. */
    public static final FileReport UNKNOWN = new FileReport("", false, List.of(), Optional.empty());

    private static final Pattern AOF_END = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})");

    public FileReport {
        orderlyPredecessors = List.copyOf(orderlyPredecessors);
    }

    /** Returns a copy for files that are known to lack writes of an earlier process. */
    public FileReport withoutProof() {
        return new FileReport(process, false, List.of(), aofEnd);
    }

    void writeTo(Map<String, String> fields) {
        if (!process.isEmpty()) {
            fields.put("process", process);
        }
        if (syncsEveryWrite) {
            fields.put("fsync", "");
        }
        if (!orderlyPredecessors.isEmpty()) {
            fields.put("orderly", String.join(" ", orderlyPredecessors));
        }
        aofEnd.ifPresent(end -> fields.put("aofEnd", end.writes() + " " + end.uncertain()));
    }

    static FileReport readFrom(Map<String, String> fields) {
        Matcher end = AOF_END.matcher(fields.getOrDefault("aofEnd", ""));
        return new FileReport(
                fields.getOrDefault("process", ""),
                fields.containsKey("fsync"),
                fields.containsKey("orderly") ? List.of(fields.get("orderly").split(" ", -1)) : List.of(),
                end.matches()
                        ? Optional.of(new AofEnd(Long.parseLong(end.group(1)), Long.parseLong(end.group(2))))
                        : Optional.empty());
    }
}
