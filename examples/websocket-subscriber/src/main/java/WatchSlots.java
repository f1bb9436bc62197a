import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.time.Duration;

/** Follows the slot map over the WebSocket stream, and prints the primaries after each change. */
public class WatchSlots {
    public static void main(String[] args) throws Exception {
        Coordinators coordinators = Coordinators.at(args.length > 0 ? args[0] : "http://127.0.0.1:8080");
        try (SlotMapSubscription slots = SlotMapSubscription.to(coordinators)) {
            SlotMap map = slots.awaitMap(Duration.ofSeconds(10));
            while (true) {
                for (Shard shard : map.shards()) {
                    String primary = shard.primary().map(Node::address).orElse("none");
                    System.out.printf(
                            "version %d: %s is %s at %s%n", map.version(), shard.id(), shard.state(), primary);
                }
                map = slots.after(map).get();
            }
        }
    }
}
