package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MeasuringMethod;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotCommand.MeasureSlots;
import io.slotkeeper.core.protocol.SlotUsage;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Measures the memory usage of each slot of one shard, and the free memory of its primary.
 *
 * <ol>
 *   <li>It reads the server's own slot statistics, if they include memory.
 *   <li>Otherwise it measures every key, because no sample finds a few large keys among many small ones.
 *   <li>If that takes longer than {@link #SCAN_MILLIS}, it samples each slot. The result is accepted only if its sum
 *       matches the memory that the server reports.
 * </ol>
 *
 * <p>The work runs on a synced replica if there is one, and starts again on the primary if the replica fails.
 */
public final class ShardMeasurement {
    /** The time after which a measurement has ended, with or without a result. */
    public static final long TIMEOUT_MILLIS = 45_000;

    static final long SCAN_MILLIS = 30_000;
    private static final long WORK_MILLIS = 1500;
    private static final long COMMAND_TIMEOUT_MILLIS = 5000;

    /** The fraction by which the sum of the samples may differ from the server's figures. */
    private static final double MAX_SAMPLING_ERROR = 0.1;

    private final MigrationPort port;
    private final Shard shard;
    private final Consumer<ShardMeasurement> callback;
    private final long startNanos;
    private final Map<Integer, SlotUsage> usage = new TreeMap<>();
    private MeasuringMethod method = MeasuringMethod.SLOT_STATS;
    private OptionalLong memoryLeft = OptionalLong.empty();
    private Optional<String> failure = Optional.empty();
    private Node node;
    private String runId = "";

    private ShardMeasurement(MigrationPort port, Shard shard, Consumer<ShardMeasurement> callback) {
        this.port = port;
        this.shard = shard;
        this.callback = callback;
        this.startNanos = port.now().nanos();
        this.node = shard.primary();
    }

    /**
     * Starts a measurement.
     *
     * @param callback receives the ended measurement exactly once, unless leadership is lost first
     */
    public static void start(MigrationPort port, Shard shard, Consumer<ShardMeasurement> callback) {
        new ShardMeasurement(port, shard, callback).askPrimary();
    }

    /** Returns why there is no result, as a clause; empty if there is one. */
    public Optional<String> failure() {
        return failure;
    }

    /** Returns the usage of each slot that has keys. */
    public Map<Integer, SlotUsage> usage() {
        return Collections.unmodifiableMap(usage);
    }

    public MeasuringMethod method() {
        return method;
    }

    /** Returns the bytes that the primary can still receive; empty if it has no limit. */
    public OptionalLong memoryLeft() {
        return memoryLeft;
    }

    private void askPrimary() {
        if (!port.servesAsPrimary(node)) {
            fail("it has no primary that responds");
            return;
        }
        port.sendCommand(
                node, shard.id(), new SlotCommand.CountKeys(SlotSet.empty()), COMMAND_TIMEOUT_MILLIS, reply -> {
                    if (reply.done()) {
                        memoryLeft = PlanEstimator.memoryLeft(reply);
                        startOn(PlanEstimator.nodeToScan(port, shard).orElse(node));
                    } else {
                        fail(node.address() + ": " + reply.text());
                    }
                });
    }

    private void startOn(Node chosen) {
        node = chosen;
        runId = port.runId(node);
        usage.clear();
        send(MeasuringMethod.SLOT_STATS, 0);
    }

    private void send(MeasuringMethod next, long cursor) {
        if (port.now().millisSince(startNanos) > TIMEOUT_MILLIS - COMMAND_TIMEOUT_MILLIS) {
            fail(node.address() + " did not finish in time; try again when it is less busy");
            return;
        }
        method = next;
        MeasureSlots command = new MeasureSlots(method, shard.slots(), cursor, WORK_MILLIS);
        port.sendCommand(node, shard.id(), command, COMMAND_TIMEOUT_MILLIS, this::onReply);
    }

    private void onReply(CommandOutcome reply) {
        boolean valid = reply.done() && runId.equals(port.runId(node));
        if (!valid && node.equals(shard.primary())) {
            fail(node.address() + ": " + (reply.done() ? "the node has restarted" : reply.text()));
        } else if (!valid) {
            startOn(shard.primary());
        } else if (reply.stats().containsKey(MeasureSlots.UNSUPPORTED)) {
            usage.clear();
            send(MeasuringMethod.SCAN, 0);
        } else {
            SlotUsage.parse(reply.text())
                    .forEach((slot, more) -> usage.merge(
                            slot, more, method == MeasuringMethod.SAMPLE ? ShardMeasurement::better : SlotUsage::plus));
            continueAfter(reply.stats());
        }
    }

    /** Combines the keys that an unfinished scan has seen with a sample, which also has the slot's key count. */
    private static SlotUsage better(SlotUsage scanned, SlotUsage sample) {
        return scanned.measuredKeys() > sample.measuredKeys() ? scanned.withKeys(sample.keys()) : sample;
    }

    private void continueAfter(Map<String, Long> stats) {
        long cursor = stats.getOrDefault(MeasureSlots.CURSOR, 0L);
        if (cursor == 0) {
            failure = method == MeasuringMethod.SAMPLE ? samplingError(stats) : Optional.empty();
            callback.accept(this);
        } else if (method == MeasuringMethod.SCAN && port.now().millisSince(startNanos) >= SCAN_MILLIS) {
            send(MeasuringMethod.SAMPLE, 0);
        } else {
            send(method, cursor);
        }
    }

    /** The true sum lies between the server's dataset, which excludes the overhead of keys, and its whole memory. */
    private Optional<String> samplingError(Map<String, Long> stats) {
        long sum = usage.values().stream().mapToLong(SlotUsage::estimatedBytes).sum();
        long dataset = stats.getOrDefault(MeasureSlots.DATASET_BYTES, 0L);
        long used = stats.getOrDefault(MeasureSlots.USED_BYTES, 0L);
        return sum >= dataset * (1 - MAX_SAMPLING_ERROR) && sum <= used * (1 + MAX_SAMPLING_ERROR)
                ? Optional.empty()
                : Optional.of("it has too many keys to measure them all, and a sample adds up to " + sum
                        + " bytes although " + node.address() + " reports a dataset of " + dataset
                        + " bytes; find its large keys with `redis-cli --memkeys`, and use `slotkeeper move`");
    }

    private void fail(String reason) {
        failure = Optional.of(reason);
        callback.accept(this);
    }
}
