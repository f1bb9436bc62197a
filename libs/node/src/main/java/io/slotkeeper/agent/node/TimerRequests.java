package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.PauseKeeper;
import io.slotkeeper.core.slot.KeySlot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of lease timers. A timer is a blocking read of a key that does not exist, with further commands pipelined behind it.
 * {@code WAIT} would need no key, but it advances the replication offset.
 *
 * <p>Most servers do not report a pause, so an expired timer also runs {@code LOLWUT}, which no application uses. Whoever ends the pause runs
 * it as often with an invalid argument. The command's statistics therefore show how many timers have expired since writes last resumed.
 */
public final class TimerRequests {
    public static final RedisRequest STATISTICS = RedisRequest.of("INFO", "commandstats");
    public static final RedisRequest PAUSE =
            RedisRequest.of("CLIENT", "PAUSE", Long.toString(PauseKeeper.UNLIMITED_MILLIS), "WRITE");
    public static final RedisRequest COUNT = RedisRequest.of("LOLWUT", "VERSION", "1");
    public static final RedisRequest DISCONNECT_CLIENTS = RedisRequest.of("CLIENT", "KILL", "TYPE", "normal");
    static final RedisRequest DEDUCT = RedisRequest.of("LOLWUT", "VERSION", "none");
    static final RedisRequest CLIENT_ID = RedisRequest.of("CLIENT", "ID");

    private static final String STATISTIC = "cmdstat_lolwut:";
    private static final Pattern CALLS = Pattern.compile("calls=([0-9]{1,18}),[^\\n]*failed_calls=([0-9]{1,18})");

    private TimerRequests() {}

    /** Returns a key of the slot. Takes about a millisecond. */
    static String keyOf(int slot) {
        int tag = 0;
        while (KeySlot.of(Integer.toString(tag)) != slot) {
            tag++;
        }
        return "slotkeeper-timer:{" + tag + "}";
    }

    static RedisRequest delay(String key, long millis) {
        return RedisRequest.of("XREAD", "BLOCK", Long.toString(millis), "STREAMS", key, "$");
    }

    static RedisRequest cancel(String clientId) {
        return RedisRequest.of("CLIENT", "KILL", "ID", clientId);
    }

    /** Returns the number of expired timers from the reply to {@link #STATISTICS}. It is negative if two agents have deducted the same one. */
    public static long expiredIn(NodeReply statistics) {
        String text = statistics.text();
        int start = text.indexOf(STATISTIC);
        Matcher calls = CALLS.matcher(text);
        return start >= 0 && calls.find(start)
                ? Long.parseLong(calls.group(1)) - 2 * Long.parseLong(calls.group(2))
                : 0;
    }

    /** Returns the commands that end the pause, and bring this count to zero. */
    public static List<RedisRequest> resume(long expired) {
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.UNPAUSE));
        requests.addAll(Collections.nCopies(Math.toIntExact(Math.abs(expired)), expired > 0 ? DEDUCT : COUNT));
        return requests;
    }
}
