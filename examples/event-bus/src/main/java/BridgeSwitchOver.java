import io.slotkeeper.client.vertx.BridgeEndpoints;
import io.slotkeeper.client.vertx.CoordinatorBridge;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/** Requests a switchover over the TCP bridge, and prints the slot map frames that arrive meanwhile. */
public class BridgeSwitchOver {
    public static void main(String[] args) {
        BridgeEndpoints bridges = BridgeEndpoints.at(args.length > 0 ? args[0] : "127.0.0.1:7100");
        Vertx vertx = Vertx.vertx();
        try {
            vertx.eventBus().consumer("slotkeeper.slots", frame -> System.out.println(frame.body()));
            vertx.deployVerticle(new CoordinatorBridge(bridges)).await();
            var reply = vertx.eventBus().request("slotkeeper.switchover", JsonObject.of("shard", "s1"));
            System.out.println(reply.await().body());
        } finally {
            vertx.close().await();
        }
    }
}
