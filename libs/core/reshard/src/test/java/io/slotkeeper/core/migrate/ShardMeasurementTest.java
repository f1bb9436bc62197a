package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.migrate.FakePort.outcomeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotCommand.MeasureSlots;
import io.slotkeeper.core.protocol.SlotUsage;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the sequence of commands that measures a shard. The test plays the agents. */
class ShardMeasurementTest {
    private final FakePort cluster = new FakePort(Samples.formed());
    private final Shard shard = cluster.state().map().shard("s1").orElseThrow();
    private final List<ShardMeasurement> results = new ArrayList<>();
    private Node node;
    private Object command;
    private Consumer<CommandOutcome> callback;

    @BeforeEach
    @SuppressWarnings("unchecked") // the last parameter of sendCommand has this type
    void start() {
        MigrationPort port = (MigrationPort) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MigrationPort.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("sendCommand")) {
                        return method.invoke(cluster, arguments);
                    }
                    node = (Node) arguments[0];
                    command = arguments[2];
                    callback = (Consumer<CommandOutcome>) arguments[4];
                    return null;
                });
        ShardMeasurement.start(port, shard, results::add);
        reply(Map.of(), Map.of(SlotCommand.CountKeys.MEMORY_LEFT, 5000L));
        reply(Map.of(), Map.of(MeasureSlots.UNSUPPORTED, 1L));
    }

    @Test
    void theStepsOfAScanOnTheReplicaAddUp() {
        reply(Map.of(7, SlotUsage.ofKey(100)), Map.of(MeasureSlots.CURSOR, 42L));
        assertThat(node).isIn(shard.replicas());
        assertThat(((MeasureSlots) command).cursor()).isEqualTo(42);
        reply(Map.of(7, SlotUsage.ofKey(900)), Map.of(MeasureSlots.CURSOR, 0L));

        assertThat(result().failure()).isEmpty();
        assertThat(result().method()).isEqualTo(MeasuringMethod.SCAN);
        assertThat(result().usage()).isEqualTo(Map.of(7, new SlotUsage(2, 2, 1000, 900)));
        assertThat(result().memoryLeft()).hasValue(5000);
    }

    @Test
    void thePrimaryStartsAgainAfterTheReplicaHasRestarted() {
        reply(Map.of(7, SlotUsage.ofKey(100)), Map.of(MeasureSlots.CURSOR, 42L));
        cluster.restarts.put(node.id(), 1);
        reply(Map.of(), Map.of(MeasureSlots.CURSOR, 0L));
        assertThat(node).isEqualTo(shard.primary());
        reply(Map.of(7, SlotUsage.ofKey(100)), Map.of(MeasureSlots.CURSOR, 0L));

        assertThat(result().usage()).isEqualTo(Map.of(7, SlotUsage.ofKey(100)));
    }

    @Test
    void aFailureOnBothNodesGivesNoResult() {
        callback.accept(outcomeOf(false, "NOPERM", Map.of()));
        callback.accept(outcomeOf(false, "NOPERM", Map.of()));

        assertThat(result().failure()).hasValue(shard.primary().address() + ": NOPERM");
    }

    @Test
    void aSlowScanIsCompletedBySamplesWithoutMultiplyingALargeKey() {
        sampleWithDataset(1_100_000);

        assertThat(result().failure()).isEmpty();
        assertThat(result().method()).isEqualTo(MeasuringMethod.SAMPLE);
        assertThat(result().usage().get(7).estimatedBytes()).isEqualTo(1_000_000 + 999 * 100 + 1000 * 16);
    }

    @Test
    void samplesThatMissMuchOfTheMemoryGiveNoResult() {
        sampleWithDataset(2_000_000);

        assertThat(result().failure().orElseThrow()).contains("too many keys");
    }

    private void sampleWithDataset(long bytes) {
        cluster.nanos += ShardMeasurement.SCAN_MILLIS * 1_000_000;
        reply(Map.of(7, new SlotUsage(21, 21, 1_002_000, 1_000_000)), Map.of(MeasureSlots.CURSOR, 42L));
        reply(
                Map.of(7, new SlotUsage(1000, 16, 1600, 100)),
                Map.of(MeasureSlots.DATASET_BYTES, bytes, MeasureSlots.USED_BYTES, bytes + 100_000));
    }

    private void reply(Map<Integer, SlotUsage> usage, Map<String, Long> stats) {
        callback.accept(outcomeOf(true, SlotUsage.format(usage), stats));
    }

    private ShardMeasurement result() {
        assertThat(results).hasSize(1);
        return results.get(0);
    }
}
