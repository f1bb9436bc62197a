package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.ServerReply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a Sentinel knows about a primary, a replica or another Sentinel: one entry of its lists. */
record SentinelEntry(Map<String, String> fields) {
    /** The settings that a Sentinel reveals. It never reveals {@code auth-user} and {@code auth-pass}. */
    private static final List<String> SETTINGS = List.of(
            "quorum",
            "down-after-milliseconds",
            "failover-timeout",
            "parallel-syncs",
            "notification-script",
            "client-reconfig-script");

    SentinelEntry {
        fields = Map.copyOf(fields);
    }

    static SentinelEntry of(ServerReply entry) {
        Map<String, String> fields = new HashMap<>();
        List<ServerReply> items = entry.elements();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(
                    items.get(i).text(),
                    CommandEndpoint.printable(items.get(i + 1).text()));
        }
        return new SentinelEntry(fields);
    }

    String name() {
        return field("name");
    }

    NodeAddress address() {
        return new NodeAddress(field("ip"), number("port"));
    }

    String flags() {
        return field("flags");
    }

    boolean isFailingOver() {
        return flags().contains("failover_in_progress");
    }

    /** Returns whether the Sentinel is connected to the primary, and has read its role. */
    boolean seesPrimary() {
        return flags().equals("master")
                && !field("runid").isEmpty()
                && field("role-reported").equals("master");
    }

    /** Returns the settings that are set, by their names in {@code SENTINEL SET}. */
    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        SETTINGS.stream().filter(fields::containsKey).forEach(name -> settings.put(name, field(name)));
        return settings;
    }

    /** Returns a numeric field, or 0 if it is missing. */
    int number(String name) {
        return field(name).matches("\\d{1,9}") ? Integer.parseInt(field(name)) : 0;
    }

    private String field(String name) {
        return fields.getOrDefault(name, "");
    }
}
