package io.slotkeeper.core.adopt;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells the agents of a cluster that is handed back to let go of their nodes. So it does the agent of a node that is down, although it can set
 * nothing: it would fence the next process, and nobody would lift that. Belongs to one leadership.
 */
final class HandBack {
    private static final long TIMEOUT_MILLIS = 3000;

    private final LoopContext context;
    private final Set<NodeId> underWay = new HashSet<>();
    /** Their agents have had the order, whatever they could do at the node. */
    private final Set<NodeId> told = new HashSet<>();

    HandBack(LoopContext context) {
        this.context = context;
    }

    /** Orders what is left to do; returns whether nothing is. */
    boolean advance() {
        boolean done = underWay.isEmpty();
        for (Shard shard : context.state().map().shards()) {
            for (Node node : shard.nodes().toList()) {
                NodeSight sight = context.sight(node);
                if (needsOrder(sight)) {
                    release(shard, node);
                    done = false;
                }
                done &= sight.isUp() || sight.isGone();
            }
        }
        return done;
    }

    /** The charge has changed: a later release begins anew. */
    void forget() {
        told.clear();
    }

    private boolean needsOrder(NodeSight sight) {
        if (sight.isIn(ProcessState.GONE)) {
            return sight.isGuarded() || !told.contains(sight.id());
        }
        return sight.isUp()
                && (sight.isGuarded()
                        || sight.view()
                                .filter(view -> !view.configured() && !view.fenced())
                                .filter(view -> view.config().noFailover()
                                        == former(sight.node()).noFailover())
                                .isEmpty());
    }

    private NodeConfig former(Node node) {
        return context.custody().former(node.id());
    }

    private void release(Shard shard, Node node) {
        if (underWay.add(node.id())) {
            context.send(
                    node,
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    new Order.Release(former(node)),
                    Long.MAX_VALUE,
                    TIMEOUT_MILLIS,
                    outcome -> answered(node, outcome));
        }
    }

    private void answered(Node node, CommandOutcome outcome) {
        underWay.remove(node.id());
        if (outcome.report().isPresent()) {
            told.add(node.id());
        }
    }
}
