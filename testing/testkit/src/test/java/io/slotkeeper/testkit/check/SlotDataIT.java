package io.slotkeeper.testkit.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests {@link SlotData}, on which the tests of migrations, backups and imports rely. */
class SlotDataIT {
    @Test
    void findsAChangeOfEveryKindAlsoAfterItsConnectionsBroke() {
        try (NativeCluster cluster = NativeCluster.start(RedisBinary.find(), 1, 0, Duration.ofSeconds(15));
                RedisProbe node = new RedisProbe(cluster.addresses().get(0));
                SlotData data = new SlotData(cluster.addresses(), Login.NONE).fill("k", List.of(0), 600, 1)) {
            assertThat(node.command("DBSIZE")).isEqualTo(600L);
            assertThat(data.differences()).isEmpty();

            node.command("PERSIST", key(0));
            node.command("APPEND", key(1), "x");
            node.command("LPOP", key(2));
            node.command("SREM", key(3), "x");
            node.command("ZINCRBY", key(4), "1", "b");
            node.command("HSET", key(5), "f0", "x");
            node.command("XADD", key(6), "*", "f", "x");
            node.command("DEL", key(599));
            node.command("CLIENT", "KILL", "TYPE", "normal");

            assertThat(data.differences())
                    .map(line -> line.substring(0, line.indexOf(": was")))
                    .isEqualTo(IntStream.of(0, 1, 2, 3, 4, 5, 6, 599)
                            .mapToObj(SlotDataIT::key)
                            .toList());
        }
    }

    private static String key(int number) {
        return "k" + number + "{" + HashTags.forSlot(0) + "}";
    }
}
