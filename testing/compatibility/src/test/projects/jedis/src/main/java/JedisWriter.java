import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import java.time.Duration;
import java.util.Set;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/** Writes to all shards, and prints "ok" after each round. Arguments: the coordinator's URL and a node's port. */
public class JedisWriter {
    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[1]);
        RetryPolicy policy = new RetryPolicy(Duration.ofSeconds(30), Resend.REPEATABLE);
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(args[0]));
                JedisCluster redis = JedisAdapter.following(slots, Set.of(new HostAndPort("127.0.0.1", port)))
                        .withPolicy(policy)
                        .cluster()) {
            while (true) {
                for (int i = 0; i < 10; i++) {
                    redis.set("key:" + i, "value");
                }
                System.out.println("ok");
                Thread.sleep(50);
            }
        }
    }
}
