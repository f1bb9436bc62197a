package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.core.protocol.GroupReport;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks the Sentinels that announce themselves on the node. A hello has eight comma-separated fields, and starts with
 * the Sentinel's host and port. A replica also receives the hellos that were published on its primary. Reads no clock.
 */
final class SentinelHellos {
    static final String CHANNEL = "__sentinel__:hello";
    static final long WINDOW_NANOS = GroupReport.HELLO_WINDOW_MILLIS * 1_000_000;

    private static final Pattern HELLO = Pattern.compile("([\\w.:%-]{1,253}),([0-9]{1,5})(?:,[^,]*){6}");
    /** Limits the size of a heartbeat, because any client may publish on the channel. */
    private static final int MAX_SENTINELS = 32;

    private final Map<String, Long> lastHelloNanos = new TreeMap<>();

    void onMessage(String message, long now) {
        Matcher hello = HELLO.matcher(message);
        if (hello.matches()) {
            String host = hello.group(1);
            String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + hello.group(2);
            if (active(now).size() < MAX_SENTINELS || lastHelloNanos.containsKey(address)) {
                lastHelloNanos.put(address, now);
            }
        }
    }

    /** Returns the addresses of the Sentinels that still send hellos, sorted. */
    List<String> active(long now) {
        lastHelloNanos.values().removeIf(last -> now - last > WINDOW_NANOS);
        return List.copyOf(lastHelloNanos.keySet());
    }
}
