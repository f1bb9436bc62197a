package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.SlotCommand.MeasureSlots;
import io.slotkeeper.core.protocol.SlotUsage;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the methods of measuring slots on a replica. */
class MeasureSlotsIT {
    private static final int KEYS = 5000;
    private static final int MANY = KeySlot.of("many");
    private static final int LARGE = KeySlot.of("large");
    private static final SlotSet SLOTS = SlotSet.ofSlots(IntStream.of(MANY, LARGE, KeySlot.SLOTS - 1));

    @Test
    void aScanAndASampleAgree() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            fill(harness);

            Map<Integer, SlotUsage> scanned = measure(harness, MeasuringMethod.SCAN);

            assertThat(scanned.get(MANY).measuredKeys()).isEqualTo(KEYS);
            assertThat(scanned.get(LARGE).largestBytes()).isGreaterThan(1_000_000);
            assertAgree(measure(harness, MeasuringMethod.SAMPLE), scanned);
            assertThat(harness.expectDone(1, new MeasureSlots(MeasuringMethod.SLOT_STATS, SLOTS, 0, 0))
                            .stats())
                    .containsKey(MeasureSlots.UNSUPPORTED);
        }
    }

    @Test
    void theServersOwnStatisticsAgreeWithAScan() {
        RedisBinary binary =
                AgentHarness.serverOrSkip("Redis 8.4", server -> !server.isValkey() && server.hasAtomicMigration());
        try (AgentHarness harness =
                AgentHarness.of(binary, 2, options -> options.withLine("cluster-slot-stats-enabled yes"))) {
            fill(harness);

            assertAgree(measure(harness, MeasuringMethod.SLOT_STATS), measure(harness, MeasuringMethod.SCAN));
        }
    }

    private static void fill(AgentHarness harness) {
        harness.formPair();
        String script = "for i = 1, " + KEYS + " do redis.call('SET', '{many}' .. i, string.rep('v', 200)) end";
        CopySlotsIT.runCommand(harness, 0, "EVAL", script, "1", "many");
        CopySlotsIT.runCommand(harness, 0, "SET", "large", "v".repeat(1_000_000));
        CopySlotsIT.runCommand(harness, 0, "SET", "in another slot", "v");
        harness.awaitState(1, state -> state.keys() == KEYS + 2);
    }

    private static void assertAgree(Map<Integer, SlotUsage> actual, Map<Integer, SlotUsage> scanned) {
        assertThat(scanned).containsOnlyKeys(MANY, LARGE);
        assertThat(actual).containsOnlyKeys(MANY, LARGE).allSatisfy((slot, usage) -> {
            assertThat(usage.keys()).isEqualTo(scanned.get(slot).keys());
            assertThat(usage.estimatedBytes()).isCloseTo(scanned.get(slot).estimatedBytes(), withinPercentage(10));
        });
    }

    /** Allows each command very little time, so that the measurement has to be continued. */
    private static Map<Integer, SlotUsage> measure(AgentHarness harness, MeasuringMethod method) {
        Map<Integer, SlotUsage> usage = new TreeMap<>();
        long cursor = 0;
        do {
            CommandReply reply = harness.expectDone(1, new MeasureSlots(method, SLOTS, cursor, 5));
            SlotUsage.parse(reply.text()).forEach((slot, more) -> usage.merge(slot, more, SlotUsage::plus));
            cursor = reply.stats().get(MeasureSlots.CURSOR);
        } while (cursor != 0);
        return usage;
    }
}
