package io.slotkeeper.testkit.check;

import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisConnections;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;

/**
 * Counts leftover keys: keys that a primary holds in slots that it does not own. Clients cannot reach them, and they
 * may be duplicates.
 */
public final class StrayKeys {
    private static final int TIMEOUT_MILLIS = 10_000;

    private StrayKeys() {}

    /**
     * Returns the number of leftover keys, according to each node's own view. The count may be wrong if keys are added
     * or deleted meanwhile.
     */
    public static long count(List<HostAndPort> nodes, Login login) {
        return ClusterView.read(nodes, login).primaries().stream()
                .mapToLong(primary -> countAt(primary, login))
                .sum();
    }

    private static long countAt(ClusterView.Primary primary, Login login) {
        try (Connection connection = RedisConnections.open(primary.address(), login, TIMEOUT_MILLIS)) {
            RedisConnections.send(connection, "DBSIZE");
            int[] own = primary.node().slots().set().stream().toArray();
            for (int slot : own) {
                RedisConnections.send(connection, "CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot));
            }
            List<Object> replies = connection.getMany(1 + own.length);
            long all = (Long) replies.get(0);
            return all
                    - replies.stream().skip(1).mapToLong(count -> (Long) count).sum();
        }
    }
}
