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
 * Asks the replicas of a shard for reports before a decision hangs on them: their last ones may be a heartbeat old. Of several candidates the
 * one that is furthest ahead loses the least; and where there seems to be none, one may have finished its copy since.
 */
final class FreshReports {

    /** Nobody is waited for longer. */
    private static final long LONGEST_MILLIS = 20;

    private final LoopContext context;
    private final Consumer<Shard> answered;
    private final Map<String, Round> rounds = new HashMap<>();

    /** Why they are asked: once for each reason. */
    enum Reason {
        SEVERAL_CANDIDATES,
        NO_CANDIDATE
    }

    private record Round(Reason reason, long sinceNanos, Set<NodeId> open) {}

    /** @param answered hears of each answer, with the shard as it is then */
    FreshReports(LoopContext context, Consumer<Shard> answered) {
        this.context = context;
        this.answered = answered;
    }

    /** Whether the decision has to wait; asks the replicas unless that was done. */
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

    /** The decision is made, or not needed any more. */
    void forget(String shard) {
        rounds.remove(shard);
    }
}
