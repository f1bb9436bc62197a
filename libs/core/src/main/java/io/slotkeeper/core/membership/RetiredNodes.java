package io.slotkeeper.core.membership;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.NodeDropped;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends what the removal of nodes has begun, also when they come back later. Those that were to form a shard and never did are
 * treated as retired ones are:
 *
 * <pre>
 * a retired node claims slots, and would win them                 it gives them up, and keeps its keys
 * a retired node answers and still knows others, or follows one   it leaves the cluster and is empty
 * the agent of a retired node is silent, or another one is there   it leaves the list of nodes
 * </pre>
 */
public final class RetiredNodes {
    private static final long TIMEOUT_MILLIS = 5000;
    private static final long AGAIN_AFTER_MILLIS = 2000;

    private final LoopContext context;
    private final Leases leases;
    private final Map<NodeId, Long> orderedNanos = new HashMap<>();

    /** Each is noted once. */
    private final Map<NodeId, String> refusals = new HashMap<>();

    public RetiredNodes(LoopContext context, Leases leases) {
        this.context = context;
        this.leases = leases;
    }

    public void tick() {
        context.state()
                .maintenance()
                .membership()
                .outside()
                .filter(id -> context.state().map().shardOf(id).isEmpty())
                .flatMap(id -> Stream.ofNullable(context.state().nodes().get(id)))
                .forEach(this::attendTo);
    }

    private void attendTo(Node node) {
        NodeSight sight = context.sight(node);
        if (sight.agentLost() || sight.isSupplanted()) {
            context.propose(new NodeDropped(node.id(), context.now().epochMillis()));
        } else if (sight.isUp() && !Formation.isFresh(sight) && leases.mayOrder(node) && isDue(node)) {
            orderedNanos.put(node.id(), context.now().nanos());
            if (sight.view().filter(this::wouldWin).isPresent()) {
                List<NodeId> members = context.state().map().shards().stream()
                        .flatMap(Shard::nodes)
                        .map(Node::id)
                        .toList();
                order(
                        node,
                        new Order.Disclaim(members),
                        "SPLIT_CLAIM",
                        "it came back with slots of others, and gave them up");
            } else {
                order(node, new Order.Retire(), "NODE_RETIRED", "it is empty and knows nobody");
            }
        }
    }

    /**
     * The others have forgotten it, but a node of Valkey introduces itself again, and who loses slots to it deletes their keys. Slots that
     * their shard has lost already may have been moved to it by hand: they stay.
     */
    private boolean wouldWin(NodeView retired) {
        boolean wins = false;
        for (Shard shard : context.state().map().shards()) {
            SlotSet contested = shard.slots().intersect(retired.slots());
            Optional<NodeView> owner = context.sight(shard.primary()).view();
            if (!contested.isEmpty() && owner.isPresent()) {
                if (!owner.get().slots().containsAll(contested)) {
                    return false;
                }
                wins |= retired.configEpoch() >= owner.get().configEpoch();
            }
        }
        return wins;
    }

    private void order(Node node, Order order, String code, String result) {
        long deadline = context.onAgentClock(node, context.now().nanosAfter(TIMEOUT_MILLIS));
        String subject = node.agent() + " (" + node.address() + ") was taken out of the cluster";
        context.send(node, "", 0, order, deadline, TIMEOUT_MILLIS, outcome -> {
            if (outcome.done()) {
                refusals.remove(node.id());
                context.note(Effect.Note.Level.INFO, "", code, subject + "; " + result + ".");
            } else if (!outcome.text().isEmpty() && !outcome.text().equals(refusals.put(node.id(), outcome.text()))) {
                context.note(
                        Effect.Note.Level.WARNING,
                        "",
                        "NODE_NOT_RETIRED",
                        subject + " but was not emptied: " + outcome.text() + ".");
            }
        });
    }

    /** A primary's keys may be the only ones of their kind: it stays as it is until people have looked at them. */
    public static boolean keepsItsKeys(NodeSight sight) {
        return sight.isUpAs(NodeRole.PRIMARY)
                && sight.view()
                        .filter(view -> view.slots().isEmpty() && view.keys() > 0)
                        .isPresent();
    }

    private boolean isDue(Node node) {
        Long last = orderedNanos.get(node.id());
        return last == null || context.now().millisSince(last) >= AGAIN_AFTER_MILLIS;
    }
}
