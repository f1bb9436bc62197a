package io.slotkeeper.testkit.check;

import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import redis.clients.jedis.HostAndPort;

/**
 * Compares all keys of a replica with those of its primary. The nodes must be idle and have only string values.
 */
public final class ReplicaCheck {
    private static final String BATCH = "1000";

    private ReplicaCheck() {}

    /** Returns the sorted keys of the login's database that are missing on one node or have different values. */
    public static List<String> differences(HostAndPort primary, HostAndPort replica, Login login) {
        Map<String, Object> onPrimary = content(primary, login);
        Map<String, Object> onReplica = content(replica, login);
        TreeSet<String> different = new TreeSet<>(onPrimary.keySet());
        different.addAll(onReplica.keySet());
        different.removeIf(key -> Objects.equals(onPrimary.get(key), onReplica.get(key)));
        return List.copyOf(different);
    }

    private static Map<String, Object> content(HostAndPort node, Login login) {
        Map<String, Object> content = new HashMap<>();
        try (RedisProbe probe = new RedisProbe(node, login)) {
            if (probe.info("cluster_enabled").equals("1")) {
                probe.command("READONLY");
            }
            String cursor = "0";
            do {
                List<?> page = (List<?>) probe.command("SCAN", cursor, "COUNT", BATCH);
                cursor = (String) page.get(0);
                List<String> keys =
                        ((List<?>) page.get(1)).stream().map(String.class::cast).toList();
                List<Object> values = probe.get(keys);
                for (int i = 0; i < keys.size(); i++) {
                    content.put(keys.get(i), values.get(i));
                }
            } while (!cursor.equals("0"));
        }
        return content;
    }
}
