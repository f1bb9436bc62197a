package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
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
    private static final long MAX_WAIT_MILLIS = 20;

    private final LoopContext context;
    private final Consumer<Shard> onReply;
    private final Map<String, Round> rounds = new HashMap<>();

    /** Why the reports are needed. The replicas are asked once for each reason. */
    enum Reason {
        SEVERAL_CANDIDATES,
        NO_CANDIDATE
    }

    private record Round(Reason reason, long sinceNanos, Set<NodeId> pending) {}

    /**
     * Creates an instance with no pending requests.
     *
     * @param onReply called after each reply, with the current state of the shard
     */
    FreshReports(LoopContext context, Consumer<Shard> onReply) {
        this.context = context;
        this.onReply = onReply;
    }

    /** Requests the reports unless that was already done, and returns whether the decision must still wait for them. */
    boolean requestAndCheckPending(String shard, Reason reason, Supplier<List<ObservedNode>> replicas) {
        Round round = rounds.get(shard);
        if (round == null || round.reason != reason) {
            round = request(shard, reason, replicas.get());
        }
        return !round.pending.isEmpty() && context.now().millisSince(round.sinceNanos) < MAX_WAIT_MILLIS;
    }

    private Round request(String shard, Reason reason, List<ObservedNode> replicas) {
        Round round = new Round(reason, context.now().nanos(), new HashSet<>());
        replicas.forEach(replica -> round.pending.add(replica.id()));
        rounds.put(shard, round);
        for (ObservedNode replica : replicas) {
            context.send(replica.node(), "", 0, new AgentCommand.Report(), Long.MAX_VALUE, MAX_WAIT_MILLIS, outcome -> {
                round.pending.remove(replica.id());
                context.state().map().shard(shard).ifPresent(onReply);
            });
        }
        if (!replicas.isEmpty()) {
            context.emit(new Effect.WakeUp(MAX_WAIT_MILLIS));
        }
        return round;
    }

    /** Clears the shard's requests, because the decision is made or no longer needed. */
    void clear(String shard) {
        rounds.remove(shard);
    }
}
