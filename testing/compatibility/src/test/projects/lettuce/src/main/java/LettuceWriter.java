import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import java.time.Duration;
import java.util.List;

/** Writes to all shards, and prints "ok" after each round. Arguments: the coordinator's URL and a node's port. */
public class LettuceWriter {
    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[1]);
        RetryPolicy policy = new RetryPolicy(Duration.ofSeconds(30), Resend.REPEATABLE);
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(args[0]));
                RedisClusterClient client =
                        FollowingClusterClient.create(slots, List.of(RedisURI.create("127.0.0.1", port)), policy)) {
            var redis = client.connect().sync();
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
