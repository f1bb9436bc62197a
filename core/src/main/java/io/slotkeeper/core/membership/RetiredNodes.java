package io.slotkeeper.core.membership;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.NodeDropped;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Ends what the removal of nodes has begun, also when they come back later. Those that were to form a shard and never did are
 * treated as retired ones are:
 *
 * <pre>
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
            context.send(node, "", 0, new Order.Retire(), Long.MAX_VALUE, TIMEOUT_MILLIS, outcome -> {
                String name = node.agent() + " (" + node.address() + ")";
                if (outcome.done()) {
                    refusals.remove(node.id());
                    context.note(
                            Effect.Note.Level.INFO,
                            "",
                            "NODE_RETIRED",
                            name + " was taken out of the cluster; it is empty and knows nobody.");
                } else if (!outcome.text().isEmpty()
                        && !outcome.text().equals(refusals.put(node.id(), outcome.text()))) {
                    context.note(
                            Effect.Note.Level.WARNING,
                            "",
                            "NODE_NOT_RETIRED",
                            name + " was taken out of the cluster but is left as it is: " + outcome.text() + ".");
                }
            });
        }
    }

    /** A primary's keys may be the only ones of their kind: it stays as it is until people have looked at them. */
    static boolean keepsItsKeys(NodeSight sight) {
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
