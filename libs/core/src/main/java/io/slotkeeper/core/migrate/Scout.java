package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.ScanFigures;
import io.slotkeeper.core.protocol.SlotOrder;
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
final class Scout {
    private static final long ORDER_MILLIS = 8000;
    /**
     * The intended duration of a slot batch. A failed batch wastes at most this time, and writes pause for a few
     * milliseconds once per batch.
     */
    private static final long WINDOW_MILLIS = 1500;

    private static final long RETRY_MILLIS = 200;

    private static final long MOST_KEYS = 50_000;
    private static final long LEAST_KEYS = 500;

    private final MigrationPort port;
    private final MigrationOptions options;
    private final Pace pace;
    private final Map<String, Found> found = new HashMap<>();
    private SlotSet big = SlotSet.empty();
    private long biggestBytes;
    /** How many slots one command scans. The number shrinks when a scan times out. */
    private int atOnce;

    private String trouble = "";

    /**
     * A running or completed scan for one pair of shards.
     *
     * @param keysPerSlot the average number of keys in a slot
     * @param bytesPerSlot the average memory use of a slot
     */
    private record Found(SlotSet slots, boolean ended, double keysPerSlot, double bytesPerSlot, long retryAtNanos) {}

    Scout(MigrationPort port, MigrationOptions options, Pace pace) {
        this.port = port;
        this.options = options;
        this.pace = pace;
        this.atOnce = options.windowSlots();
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
    String trouble() {
        return trouble;
    }

    /** Estimates the memory that the keys of a newly opened batch need; 0 if unknown. */
    long bytesOf(SlotMove window) {
        if (window.slots().intersects(big)) {
            // The target holds the receive buffer and the restored key at the same time.
            return 2 * biggestBytes;
        }
        Found known = found.get(pair(window));
        return known == null ? 0 : (long) (known.bytesPerSlot() * window.slots().size());
    }

    private static String pair(SlotMove move) {
        return move.from() + " " + move.to();
    }

    /**
     * Returns the slots of a migration that can be opened next, or an empty set while the scan is running. Starts a
     * scan if needed.
     */
    SlotSet next(SlotMove waiting, MoveSettings settings) {
        SlotSet left = waiting.slots().minus(big);
        String pair = pair(waiting);
        Found known = found.get(pair);
        if (known != null && known.ended()) {
            SlotSet usable = known.slots().intersect(left);
            if (!usable.isEmpty()) {
                return first(usable, fitting(waiting.from(), known.keysPerSlot(), settings));
            }
            found.remove(pair);
            known = null;
        }
        boolean due = known == null || (known.retryAtNanos() > 0 && port.now().nanos() >= known.retryAtNanos());
        if (!left.isEmpty() && due) {
            look(pair, waiting, first(left, atOnce), settings.bigKeyBytes());
        }
        return SlotSet.empty();
    }

    private void look(String pair, SlotMove move, SlotSet slots, long bigKeyBytes) {
        Shard source = port.state().map().shard(move.from()).orElseThrow();
        Optional<Node> node = PlanWeighing.idlest(port, source);
        found.put(pair, new Found(slots, false, 0, 0, 0));
        trouble = node.isEmpty() ? "no node of shard " + source.id() + " responds" : "";
        if (node.isEmpty() || port.isChanging(source.id())) {
            retry(pair, slots);
            return;
        }
        long begun = port.now().nanos();
        port.order(node.get(), source.id(), new SlotOrder.ScanSlots(slots, bigKeyBytes), ORDER_MILLIS, result -> {
            if (!result.done()) {
                boolean tooMany = port.now().nanos() - begun >= ORDER_MILLIS * 1_000_000;
                atOnce = tooMany ? Math.max(1, slots.size() / 2) : atOnce;
                retry(pair, slots);
                return;
            }
            atOnce = Math.min(options.windowSlots(), 2 * atOnce);
            ScanFigures figures = ScanFigures.of(result.figures());
            big = big.union(figures.bigSlots());
            biggestBytes = Math.max(biggestBytes, figures.biggestBytes());
            double keysPerSlot = (double) figures.keys() / slots.size();
            double bytesPerSlot = (double) figures.bytes() / slots.size();
            found.put(pair, new Found(slots.minus(figures.bigSlots()), true, keysPerSlot, bytesPerSlot, 0));
        });
    }

    private int fitting(String source, double keysPerSlot, MoveSettings settings) {
        long allowed = !settings.isThrottled() ? MOST_KEYS : settings.keysPerSecond() * WINDOW_MILLIS / 1000;
        long likely = Math.min(allowed, pace.within(source, WINDOW_MILLIS));
        long keys = Math.max(LEAST_KEYS, Math.min(MOST_KEYS, likely));
        return (int) Math.max(1, Math.min(options.windowSlots(), keys / Math.max(1, keysPerSlot)));
    }

    private void retry(String pair, SlotSet slots) {
        found.put(pair, new Found(slots, false, 0, 0, port.now().nanosAfter(RETRY_MILLIS)));
        port.wakeUp(RETRY_MILLIS);
    }

    static SlotSet first(SlotSet slots, int count) {
        List<SlotRange> taken =
                slots.stream().limit(count).mapToObj(SlotRange::of).toList();
        return SlotSet.of(taken);
    }
}
