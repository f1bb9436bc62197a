package io.slotkeeper.agent.node;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the reply to {@code CLUSTER BUMPEPOCH}: {@code BUMPED 7}, or {@code STILL 6} if no known node has a higher
 * epoch.
 */
public final class EpochReply {
    private static final Pattern REPLY = Pattern.compile("(?:BUMPED|STILL) ([0-9]{1,18})");

    private EpochReply() {}

    /** Returns the node's current config epoch; empty if the text has another form. */
    public static OptionalLong parse(String text) {
        Matcher answer = REPLY.matcher(text);
        return answer.matches() ? OptionalLong.of(Long.parseLong(answer.group(1))) : OptionalLong.empty();
    }
}
