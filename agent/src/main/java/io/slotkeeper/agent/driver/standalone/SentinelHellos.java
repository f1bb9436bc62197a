package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.GroupReport.SentinelChoice;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks the Sentinels that announce themselves on the node. A hello has eight comma-separated fields, which start with the Sentinel's host and port, and end with the primary's host, port and epoch. A replica also receives the hellos that were published on its primary. Reads no clock.
 */
final class SentinelHellos {
    static final String CHANNEL = "__sentinel__:hello";
    static final long WINDOW_NANOS = GroupReport.HELLO_WINDOW_MILLIS * 1_000_000;

    private static final Pattern HELLO =
            Pattern.compile("([\\w.:%-]{1,253}),([0-9]{1,5})(?:,[^,]*){3},([^,]*),([0-9]{1,5}),([0-9]{1,18})");
    /** Limits the size of a heartbeat, because any client may publish on the channel. */
    private static final int MAX_SENTINELS = 32;

    private final Map<String, Hello> lastHellos = new TreeMap<>();

    private record Hello(long nanos, SentinelChoice primary) {}

    void onMessage(String message, long now) {
        Matcher hello = HELLO.matcher(message);
        if (hello.matches()) {
            String host = hello.group(1);
            String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + hello.group(2);
            if (active(now).size() < MAX_SENTINELS || lastHellos.containsKey(address)) {
                NodeId primary = NodeId.ofAddress(hello.group(3), Integer.parseInt(hello.group(4)));
                lastHellos.put(address, new Hello(now, new SentinelChoice(primary, Long.parseLong(hello.group(5)))));
            }
        }
    }

    /** Returns the addresses of the Sentinels that still send hellos, sorted. */
    List<String> active(long now) {
        expire(now);
        return List.copyOf(lastHellos.keySet());
    }

    /** Returns the primary with the highest epoch among those that active Sentinels announce. */
    Optional<SentinelChoice> choice(long now) {
        expire(now);
        return lastHellos.values().stream().map(Hello::primary).max(Comparator.comparingLong(SentinelChoice::epoch));
    }

    private void expire(long now) {
        lastHellos.values().removeIf(last -> now - last.nanos() > WINDOW_NANOS);
    }
}
