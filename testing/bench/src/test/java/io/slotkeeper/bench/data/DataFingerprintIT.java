package io.slotkeeper.bench.data;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFingerprintIT {
    @Test
    void aRejectedWriteFailsTheBenchmarkWithItsCause(@TempDir Path directory) {
        int port = FreePorts.reserve();
        try (RedisServer withoutSlots = new RedisServer(RedisBinary.find(), RedisServerOptions.in(directory, port))) {
            withoutSlots.start().awaitAnswering(Duration.ofSeconds(10));

            assertThatThrownBy(() -> DataFingerprint.writeAt(new DataSet(10), withoutSlots.address()))
                    .isInstanceOf(BenchFailure.class)
                    .hasMessageContaining("CLUSTERDOWN");
        } finally {
            FreePorts.release(port);
        }
    }
}
