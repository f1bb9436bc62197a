package io.slotkeeper.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentOptionsBuilder;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the key invalidations that a server sends for CLIENT TRACKING. */
@Tag("quick")
class SideEffectTrackerIT {
    @Test
    void everyChangedKeyIsReportedBeforeDeliveryCompletes() {
        Vertx vertx = Vertx.vertx();
        try (LocalRedisGroup redis = LocalRedisGroup.start(RedisBinary.find(), 1, UnaryOperator.identity());
                RedisProbe client = new RedisProbe(redis.addresses().get(0))) {
            client.command("CLUSTER", "ADDSLOTS", "" + KeySlot.of(""), "" + KeySlot.of("t"));
            while (!client.clusterInfo("cluster_state").equals("ok")) {
                Thread.onSpinWait();
            }
            List<String> changedKeys = new CopyOnWriteArrayList<>();
            AgentOptions options = new AgentOptionsBuilder(
                            "a1",
                            RedisAddress.tcp(
                                    redis.addresses().get(0).getHost(),
                                    redis.server(0).port()))
                    .build();
            MigrationSockets sockets = new MigrationSockets(vertx, options);
            SideEffectTracker tracker = get(SideEffectTracker.start(
                    sockets,
                    key -> changedKeys.add(new String(key, StandardCharsets.UTF_8)),
                    reason -> changedKeys.add("FAILED: " + reason)));
            client.command("MSET", "{t}1", "x", "{t}2", "y");
            client.command("SET", "", "no name");
            client.command("EVAL", "redis.call('SET', KEYS[1], 1); redis.call('DEL', KEYS[2])", "2", "{t}3", "{t}1");
            get(tracker.awaitDelivery());
            assertThat(changedKeys).containsExactlyInAnyOrder("{t}1", "{t}2", "", "{t}3", "{t}1");
            // Keep a reference to the client until here, because Vert.x closes an unreferenced client.
            get(sockets.close());
        } finally {
            get(vertx.close());
        }
    }

    /** Uses a fake reply, because no test server has such a module. */
    @ParameterizedTest
    @CsvSource({"timeseries, true", "vectorset, false"})
    void modulesAreDetectedFromInfo(String module, boolean needed) {
        String info = "# Modules\r\nmodule:name=lua,ver=1,api=1\r\nmodule:name=" + module + ",ver=1,api=1\r\n";
        NodeCommands node = requests -> Future.succeededFuture(
                List.of(NodeReply.of(info.getBytes(StandardCharsets.US_ASCII)), NodeReply.error("NOPERM")));

        assertThat(get(SideEffectTracker.isNeeded(node))).isEqualTo(needed);
    }

    private static <T> T get(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("the future did not succeed", e);
        }
    }
}
