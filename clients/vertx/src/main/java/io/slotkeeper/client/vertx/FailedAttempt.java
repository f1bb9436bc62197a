package io.slotkeeper.client.vertx;

import io.slotkeeper.client.ErrorReply;
import io.vertx.redis.client.Response;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node has said to one request, or to those of a batch.
 *
 * @param errors its error replies, by the number of their request
 * @param broken the connection failed before all were answered
 */
record FailedAttempt(Map<Integer, String> errors, boolean broken) {
    /** Vert.x makes one error reply of all failures of a batch, with a line for each. */
    private static final Pattern LINE = Pattern.compile("^ERR \\[(\\d{1,9})] (.*)$", Pattern.MULTILINE);

    /** It also makes one of a connection that ends, and in a batch of any exception, though no node has answered. */
    private static final Pattern NO_REPLY = Pattern.compile("CONNECTION_CLOSED|(?:java|javax|io)\\.[\\w.$]+(?::.*)?");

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

    /** Another attempt would fail in the same way. */
    boolean isFinal() {
        return !broken && !errors.keySet().stream().allMatch(this::wasRefused);
    }

    /** Whether this request has not run, and may do so later or elsewhere. */
    boolean wasRefused(int request) {
        String error = errors.getOrDefault(request, "");
        return isRedirection(error) || ErrorReply.isPassing(error);
    }

    Optional<String> redirection() {
        return errors.values().stream().filter(FailedAttempt::isRedirection).findFirst();
    }

    boolean endsConnection() {
        return errors.values().stream().anyMatch(ErrorReply::endsConnection);
    }

    private static boolean isRedirection(String error) {
        return error.startsWith("MOVED ") || error.startsWith("ASK ");
    }
}
