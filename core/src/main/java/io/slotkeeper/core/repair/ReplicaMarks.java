package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Closes slots that are open on a replica and not on its primary. A replica of Valkey keeps the marks that it had as a primary, and those whose
 * end it has missed. It takes no command about slots but from its primary, so that one is told to close them.
 */
public final class ReplicaMarks {
    /** Each waits for the replicas, a millisecond or more. */
    private static final int MOST_AT_ONCE = 500;

    /** Later somebody may have opened the slots for a reason. */
    private static final long ORDER_MILLIS = 2000;

    private final LoopContext context;

    /** By shard. */
    private final Map<String, Stale> stale = new HashMap<>();

    private record Stale(SlotSet slots, long sinceNanos) {}

    public ReplicaMarks(LoopContext context) {
        this.context = context;
    }

    public void tick() {
        context.state().map().shards().forEach(this::attendTo);
    }

    private void attendTo(Shard shard) {
        SlotSet slots = onReplicasOnly(context.view(shard));
        Stale known = stale.get(shard.id());
        if (slots.isEmpty()) {
            stale.remove(shard.id());
        } else if (known == null || !known.slots.equals(slots)) {
            stale.put(shard.id(), new Stale(slots, context.now().nanos()));
        } else if (context.now().millisSince(known.sinceNanos) >= SlotRepair.CLOSE_ON_REPLICAS.delayMillis()) {
            stale.remove(shard.id());
            close(shard, SlotSet.ofSlots(slots.stream().limit(MOST_AT_ONCE)));
        }
    }

    private SlotSet onReplicasOnly(ShardView view) {
        if (view.orphans().isEmpty()
                || view.shard().state() != ShardState.ACTIVE
                || !view.primary().isUpAs(NodeRole.PRIMARY)
                || context.state().maintenance().isPaused(view.shard().id())) {
            return SlotSet.empty();
        }
        return view.replicas().stream()
                .filter(replica ->
                        replica.isUp() && replica.follows(view.primary().id()))
                .map(ReplicaMarks::open)
                .reduce(SlotSet.empty(), SlotSet::union)
                .minus(open(view.primary()))
                .minus(context.movingSlots());
    }

    private static SlotSet open(NodeSight node) {
        return node.view().orElseThrow().looseEnds().open();
    }

    /** The replicas' next reports tell what came of it. */
    private void close(Shard shard, SlotSet slots) {
        context.send(
                shard.primary(),
                shard.id(),
                context.state().nextElectionEpoch(shard),
                new SlotOrder.CloseSlots(slots),
                context.onAgentClock(shard.primary(), context.now().nanosAfter(ORDER_MILLIS)),
                ORDER_MILLIS,
                outcome -> {});
    }
}
