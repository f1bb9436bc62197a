package io.slotkeeper.client.vertx;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.redis.client.Response;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of a failed attempt to send one request or a batch.
 *
 * @param errors the node's error replies, keyed by the index of their request
 * @param broken whether the connection failed before all replies had arrived
 */
record FailedAttempt(Map<Integer, String> errors, boolean broken) {
    /** Vert.x combines all failures of a batch into one error reply, with one line for each. */
    private static final Pattern LINE = Pattern.compile("^ERR \\[(\\d{1,9})] (.*)$", Pattern.MULTILINE);

    /**
     * Vert.x also reports a closed connection, and any exception in a batch, as an error reply although no node has
     * replied.
     */
    private static final Pattern NO_REPLY = Pattern.compile("CONNECTION_CLOSED|(?:java|javax|io)\\.[\\w.$]+(?::.*)?");

    private static final Pattern REDIRECTED_SLOT = Pattern.compile("^\\w+ (\\d{1,5}) ");

    static FailedAttempt of(Throwable cause) {
        if (!(cause instanceof Response)) {
            return new FailedAttempt(Map.of(), true);
        }
        Map<Integer, String> errors = new TreeMap<>();
        Matcher line = LINE.matcher(cause.getMessage());
        while (line.find()) {
            errors.put(Integer.parseInt(line.group(1)), line.group(2));
        }
        if (errors.isEmpty()) {
            errors.put(0, cause.getMessage());
        }
        boolean broken = errors.values().removeIf(NO_REPLY.asMatchPredicate());
        return new FailedAttempt(errors, broken);
    }

    /** Returns whether another attempt would fail in the same way. */
    boolean isFinal() {
        return !broken && !errors.keySet().stream().allMatch(this::wasRejected);
    }

    /** Returns whether a request did not run and may succeed later or on another node. */
    boolean wasRejected(int request) {
        String error = errors.getOrDefault(request, "");
        return ErrorReply.isRedirection(error) || ErrorReply.isTransient(error);
    }

    Optional<String> redirection() {
        return errors.values().stream().filter(ErrorReply::isRedirection).findFirst();
    }

    /** Returns the slot that a redirection names, or empty if a script has returned a malformed one. */
    static OptionalInt slotOf(String redirection) {
        return REDIRECTED_SLOT
                .matcher(redirection)
                .results()
                .mapToInt(match -> Integer.parseInt(match.group(1)))
                .filter(slot -> slot < KeySlot.SLOTS)
                .findFirst();
    }

    boolean endsConnection() {
        return errors.values().stream().anyMatch(ErrorReply::endsConnection);
    }
}
