package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Scans slots before they are migrated, to count their keys and to find big keys. The scan runs on a replica of the
 * source if one is available, to keep the load off the primary. This is soft state, so a new leader scans again.
 */
final class SlotSizeEstimator {
    private static final long SCAN_TIMEOUT_MILLIS = 8000;
    /**
     * The intended duration of a slot batch. A failed batch wastes at most this time, and writes pause for a few
     * milliseconds once per batch.
     */
    private static final long BATCH_MILLIS = 1500;

    private static final long RETRY_MILLIS = 200;

    private static final long MAX_KEYS = 50_000;
    private static final long MIN_KEYS = 500;

    /** A target with persistence saves once for each batch, so the slots from one source are split into no more parts than this. */
    private static final int MAX_SAVED_BATCHES = 4;

    private final MigrationPort port;
    private final MigrationOptions options;
    private final MigrationRates rates;
    private final Map<String, Scan> scans = new HashMap<>();
    /** By target shard, the query for its persistence. */
    private final Map<String, ShardSave> targets = new HashMap<>();
    /** By pair of shards, how many slots were pending at the first batch. */
    private final Map<String, Integer> totalSlots = new HashMap<>();

    private SlotSet big = SlotSet.empty();
    private long biggestBytes;
    /** How many slots one command scans. The number shrinks when a scan times out. */
    private int slotsPerScan;

    private String waitReason = "";

    /**
     * A running or completed scan for one pair of shards.
     *
     * @param keysPerSlot the average number of keys in a slot
     * @param bytesPerSlot the average memory use of a slot
     */
    private record Scan(SlotSet slots, boolean completed, double keysPerSlot, double bytesPerSlot, long retryAtNanos) {}

    SlotSizeEstimator(MigrationPort port, MigrationOptions options, MigrationRates rates) {
        this.port = port;
        this.options = options;
        this.rates = rates;
        this.slotsPerScan = options.batchSlots();
    }

    /** Returns the slots in which big keys were found. */
    SlotSet bigSlots() {
        return big;
    }

    /** Returns the size of the largest key found. */
    long biggestBytes() {
        return biggestBytes;
    }

    /** Returns what blocks the scan, as a clause; empty if nothing does. */
    String waitReason() {
        return waitReason;
    }

    /** Estimates the memory that the keys of a newly opened batch need; 0 if unknown. */
    long estimateBytes(SlotMove batch) {
        if (batch.slots().intersects(big)) {
            // The target holds the receive buffer and the restored key at the same time.
            return 2 * biggestBytes;
        }
        Scan known = scans.get(pair(batch));
        return known == null ? 0 : (long) (known.bytesPerSlot() * batch.slots().size());
    }

    private static String pair(SlotMove move) {
        return move.from() + " " + move.to();
    }

    /**
     * Returns the slots of a migration that can be opened next, or an empty set while the scan is running. Starts a
     * scan if needed.
     */
    SlotSet nextBatch(SlotMove waiting, MoveSettings settings) {
        SlotSet left = waiting.slots().minus(big);
        String pair = pair(waiting);
        int total = totalSlots.merge(pair, waiting.slots().size(), Math::max);
        Optional<Boolean> saves = savesEachBatch(waiting.to());
        Scan known = scans.get(pair);
        if (known != null && known.completed()) {
            if (saves.isEmpty()) {
                return SlotSet.empty();
            }
            SlotSet usable = known.slots().intersect(left);
            if (!usable.isEmpty()) {
                int size = batchSize(waiting.from(), known.keysPerSlot(), settings);
                return first(usable, saves.get() ? Math.max(size, total / MAX_SAVED_BATCHES + 1) : size);
            }
            scans.remove(pair);
            known = null;
        }
        boolean due = known == null || (known.retryAtNanos() > 0 && port.now().nanos() >= known.retryAtNanos());
        if (!left.isEmpty() && due) {
            startScan(pair, waiting, first(left, slotsPerScan), settings.bigKeyBytes());
        }
        return SlotSet.empty();
    }

    /** Returns whether a target has persistence; empty while its nodes are being asked. */
    Optional<Boolean> savesEachBatch(String target) {
        return targets.computeIfAbsent(target, id -> new ShardSave(port)).isNeeded(port.shard(target));
    }

    private void startScan(String pair, SlotMove move, SlotSet slots, long bigKeyBytes) {
        Shard source = port.shard(move.from());
        Optional<Node> node = PlanEstimator.nodeToScan(port, source);
        scans.put(pair, new Scan(slots, false, 0, 0, 0));
        waitReason = node.isEmpty() ? "no node of shard " + source.id() + " responds" : "";
        if (node.isEmpty() || port.isChangingPrimary(source.id())) {
            retry(pair, slots);
            return;
        }
        long startedNanos = port.now().nanos();
        port.sendCommand(
                node.get(), source.id(), new SlotCommand.ScanSlots(slots, bigKeyBytes), SCAN_TIMEOUT_MILLIS, result -> {
                    if (!result.done()) {
                        boolean timedOut = port.now().nanos() - startedNanos >= SCAN_TIMEOUT_MILLIS * 1_000_000;
                        slotsPerScan = timedOut ? Math.max(1, slots.size() / 2) : slotsPerScan;
                        retry(pair, slots);
                        return;
                    }
                    slotsPerScan = Math.min(options.batchSlots(), 2 * slotsPerScan);
                    ScanStats stats = ScanStats.of(result.stats());
                    big = big.union(stats.bigSlots());
                    biggestBytes = Math.max(biggestBytes, stats.biggestBytes());
                    double keysPerSlot = (double) stats.keys() / slots.size();
                    double bytesPerSlot = (double) stats.bytes() / slots.size();
                    scans.put(pair, new Scan(slots.minus(stats.bigSlots()), true, keysPerSlot, bytesPerSlot, 0));
                });
    }

    private int batchSize(String source, double keysPerSlot, MoveSettings settings) {
        long allowed = !settings.isThrottled() ? MAX_KEYS : settings.keysPerSecond() * BATCH_MILLIS / 1000;
        long likely = Math.min(allowed, rates.expectedKeys(source, BATCH_MILLIS));
        long keys = Math.max(MIN_KEYS, Math.min(MAX_KEYS, likely));
        return (int) Math.max(1, Math.min(options.batchSlots(), keys / Math.max(1, keysPerSlot)));
    }

    private void retry(String pair, SlotSet slots) {
        scans.put(pair, new Scan(slots, false, 0, 0, port.now().nanosAfter(RETRY_MILLIS)));
        port.wakeUp(RETRY_MILLIS);
    }

    static SlotSet first(SlotSet slots, int count) {
        List<SlotRange> taken =
                slots.stream().limit(count).mapToObj(SlotRange::of).toList();
        return SlotSet.of(taken);
    }
}
