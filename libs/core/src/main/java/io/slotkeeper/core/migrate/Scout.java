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
 * Looks at slots before they are opened: for big keys, and for how many keys there are. A replica of the source is asked when
 * one answers, so that the source has no work with it. What it knows is lost with the leader, and found out again.
 */
final class Scout {
    private static final long ORDER_MILLIS = 8000;
    /** What fails costs no more than that, and clients' writes wait for some milliseconds once in this time. */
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
    /** Slots that are looked at together: fewer when their keys were too many for the time. */
    private int atOnce;

    private String trouble = "";

    /**
     * Slots of one pair of shards that were looked at, or are being looked at.
     *
     * @param keysPerSlot on average
     * @param bytesPerSlot on average
     */
    private record Found(SlotSet slots, boolean ended, double keysPerSlot, double bytesPerSlot, long retryAtNanos) {}

    Scout(MigrationPort port, MigrationOptions options, Pace pace) {
        this.port = port;
        this.options = options;
        this.pace = pace;
        this.atOnce = options.windowSlots();
    }

    /** Slots that were found to hold big keys. */
    SlotSet bigSlots() {
        return big;
    }

    /** Size of the largest key that was found. */
    long biggestBytes() {
        return biggestBytes;
    }

    /** What keeps it from looking at slots; empty when nothing does. */
    String trouble() {
        return trouble;
    }

    /** About how much memory the keys of a window need that was just opened; 0 when nobody knows. */
    long bytesOf(SlotMove window) {
        if (window.slots().intersects(big)) {
            // The buffer that it came through is still there when the key is.
            return 2 * biggestBytes;
        }
        Found known = found.get(pair(window));
        return known == null ? 0 : (long) (known.bytesPerSlot() * window.slots().size());
    }

    private static String pair(SlotMove move) {
        return move.from() + " " + move.to();
    }

    /** Slots of a move that may be opened next; empty while they are still being looked at. */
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
        trouble = node.isEmpty() ? "no node of shard " + source.id() + " answers" : "";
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
