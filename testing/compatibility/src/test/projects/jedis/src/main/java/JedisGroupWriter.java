import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisGroupAdapter;
import java.time.Duration;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.UnifiedJedis;

/** Writes to the group mymaster, and prints "ok" after each confirmed write. Argument: the coordinator's URL. */
public class JedisGroupWriter {
    public static void main(String[] args) throws Exception {
        RetryPolicy policy =
                RetryPolicy.DEFAULT.withRetryTimeout(Duration.ofSeconds(30)).withConfirmedWrites();
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(args[0]));
                UnifiedJedis redis = JedisGroupAdapter.following(slots, "mymaster")
                        .withPolicy(policy)
                        // On a busy machine, a late lease renewal can delay a write for longer than the default.
                        .withConfig(DefaultJedisClientConfig.builder()
                                .socketTimeoutMillis(30_000)
                                .build())
                        .build()) {
            while (true) {
                redis.incr("count");
                System.out.println("ok");
                Thread.sleep(50);
            }
        }
    }
}
