package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.Order;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Requests fresh reports from a shard's replicas before a failover decision, because their last reports may be one
 * heartbeat old. If there are several candidates, the one with the highest offset loses the least data. If there seems
 * to be no candidate, a replica may have just completed its full sync.
 */
final class FreshReports {

    /** The maximum time to wait for the reports. */
    private static final long LONGEST_MILLIS = 20;

    private final LoopContext context;
    private final Consumer<Shard> answered;
    private final Map<String, Round> rounds = new HashMap<>();

    /** Why the reports are needed. The replicas are asked once for each reason. */
    enum Reason {
        SEVERAL_CANDIDATES,
        NO_CANDIDATE
    }

    private record Round(Reason reason, long sinceNanos, Set<NodeId> open) {}

    /**
     * Creates an instance with no pending requests.
     *
     * @param answered called after each reply, with the current state of the shard
     */
    FreshReports(LoopContext context, Consumer<Shard> answered) {
        this.context = context;
        this.answered = answered;
    }

    /** Requests the reports unless that was already done, and returns whether the decision must still wait for them. */
    boolean areAwaited(String shard, Reason reason, Supplier<List<NodeSight>> replicas) {
        Round round = rounds.get(shard);
        if (round == null || round.reason != reason) {
            round = ask(shard, reason, replicas.get());
        }
        return !round.open.isEmpty() && context.now().millisSince(round.sinceNanos) < LONGEST_MILLIS;
    }

    private Round ask(String shard, Reason reason, List<NodeSight> replicas) {
        Round round = new Round(reason, context.now().nanos(), new HashSet<>());
        replicas.forEach(replica -> round.open.add(replica.id()));
        rounds.put(shard, round);
        for (NodeSight replica : replicas) {
            context.send(replica.node(), "", 0, new Order.Report(), Long.MAX_VALUE, LONGEST_MILLIS, outcome -> {
                round.open.remove(replica.id());
                context.state().map().shard(shard).ifPresent(answered);
            });
        }
        if (!replicas.isEmpty()) {
            context.emit(new Effect.WakeUp(LONGEST_MILLIS));
        }
        return round;
    }

    /** Clears the shard's requests, because the decision is made or no longer needed. */
    void forget(String shard) {
        rounds.remove(shard);
    }
}
