import com.hazelcast.config.Config;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;

/** Joins the coordinators' Hazelcast cluster, and requests a switchover. */
public class SwitchOver {
    public static void main(String[] args) {
        String coordinator = args.length > 0 ? args[0] : "127.0.0.1:5701";
        Config config = ConfigUtil.loadConfig().setClusterName("slotkeeper").setLiteMember(true);
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        var network = config.getNetworkConfig().setPort(5790);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember(coordinator);

        Vertx vertx = Vertx.builder()
                .withClusterManager(new HazelcastClusterManager(config))
                .buildClustered()
                .await();
        try {
            var reply = vertx.eventBus().request("slotkeeper.switchover", JsonObject.of("shard", "s1"));
            System.out.println(reply.await().body());
        } finally {
            vertx.close().await();
        }
    }
}
