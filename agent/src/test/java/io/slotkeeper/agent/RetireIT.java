package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that leave their cluster. */
class RetireIT {
    @ParameterizedTest(name = "append-only file: {0}")
    @ValueSource(booleans = {true, false})
    void aReplicaLeavesNoKeyInItsFilesAndAPrimaryKeepsAll(boolean appendOnly) {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 2, options -> options.withPersistence(appendOnly))) {
            harness.formPair();
            try (RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0));
                    RedisProbe replica =
                            new RedisProbe(harness.redis.addresses().get(1))) {
                primary.command("SET", "foo", "of the former shard");
                harness.awaitView(1, view -> view.keys() == 1);
                Awaitility.await()
                        .ignoreExceptions()
                        .until(() -> replica.command("SAVE") != null
                                && replica.info("aof_rewrite_in_progress").equals("0"));
                harness.done(1, new Order.Fence());

                assertThat(harness.order(0, new Order.Retire()).result()).isEqualTo(CommandReply.Result.FAILED);
                harness.done(1, new Order.Retire());

                assertThat(primary.dbSize()).isOne();
                assertThat(harness.view(1).fenced()).isTrue();
            }
            harness.redis.server(1).kill9();
            harness.redis.server(1).start().awaitAnswering(Duration.ofSeconds(30));
            try (RedisProbe restarted = new RedisProbe(harness.redis.addresses().get(1))) {
                assertThat(restarted.dbSize()).isZero();
            }
        }
    }
}
