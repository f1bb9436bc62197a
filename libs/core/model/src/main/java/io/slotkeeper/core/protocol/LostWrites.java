package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes the writes that an agent has saved from its former primary. It holds no user data.
 *
 * @param id unique among all agents
 * @param atMillis when the writes were saved, in milliseconds since 1970
 * @param exact false if the successor may have received some of the writes
 * @param gaps why writes or values may be missing, as clauses; empty if the record is complete
 * @param cut the position in the agent's file up to which the successor had all writes
 * @param reviewed whether the operator has applied the record
 */
public record LostWrites(
        String id,
        long atMillis,
        long writes,
        long keys,
        boolean exact,
        List<String> gaps,
        long cut,
        Successor successor,
        boolean reviewed)
        implements WireMessage {
    public static final String NONE = "none";
    public static final String UNKNOWN = "unknown";
    private static final String INCOMPLETE = " The record is incomplete: ";
    private static final Pattern COUNTS = Pattern.compile("([0-9]+) writes? to [0-9]+ keys? (may|was|were) not");

    /**
     * The promoted node.
     *
     * @param replicationId the stream of the promoted node
     * @param forkOffset the last offset that it shares with the former primary; -1 if unknown
     * @param configEpoch its config epoch
     */
    public record Successor(String shard, String replicationId, long forkOffset, long configEpoch) {}

    public LostWrites {
        gaps = List.copyOf(gaps);
    }

    public LostWrites asReviewed() {
        return new LostWrites(id, atMillis, writes, keys, exact, gaps, cut, successor, true);
    }

    /** Returns one or two sentences for the operator. */
    public String describe() {
        String counts = writes + (writes == 1 ? " write to " : " writes to ") + keys + (keys == 1 ? " key" : " keys");
        String verb = writes == 1 ? " was" : " were";
        return counts + (exact ? verb + " not" : " may not have been") + " replicated; saved as " + id + "."
                + (exact ? "" : " The primary may have newer values.")
                + (gaps.isEmpty() ? "" : INCOMPLETE + String.join("; ", gaps) + ".");
    }

    /** Returns what a text with a {@link #describe description} proves about the number of lost writes. */
    public static String amountIn(String text) {
        Matcher counts = COUNTS.matcher(text);
        if (!counts.find()) {
            return UNKNOWN;
        }
        boolean complete = !text.contains(INCOMPLETE);
        if (counts.group(2).equals("may")) {
            return complete ? "at most " + counts.group(1) : UNKNOWN;
        }
        return (complete ? "" : "at least ") + counts.group(1);
    }

    /** Returns the encoding for heartbeats and files. */
    public String toText() {
        return Base64.getEncoder().encodeToString(encode());
    }

    /** Parses {@link #toText}. Returns empty for a damaged text, or the format of a later release. */
    public static Optional<LostWrites> ofText(String text) {
        try {
            return Optional.of(WireFormat.decode(Base64.getDecoder().decode(text), "lost writes", LostWrites.class));
        } catch (IllegalArgumentException | MalformedEncodingException e) {
            return Optional.empty();
        }
    }
}
