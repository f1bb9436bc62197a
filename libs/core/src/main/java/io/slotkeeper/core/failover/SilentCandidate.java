package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What becomes of an election whose candidate may have got the order to promote, and whose agent is silent since: its host may be lost
 * for good. The first row that applies:
 *
 * <pre>
 * evidence                                                                    verdict
 * its agent reports                                                           OPEN
 * another node of the shard follows it for a newer claim                      PROMOTED
 * the node answers the leader, or may still accept writes                     OPEN
 * a node is up that the shard can go on with, or a minute has passed          LOST
 * any other                                                                   OPEN: it may hold the only data
 * </pre>
 */
final class SilentCandidate {
    /** How long a candidate with the only copy of the data is waited for. */
    static final long WAIT_FOR_DATA_MILLIS = 60_000;

    private static final long PROBE_EVERY_MILLIS = 300;

    enum Verdict {
        OPEN,
        PROMOTED,
        LOST
    }

    private final LoopContext context;
    private final ShardDriver driver;
    private final Shard shard;
    private final Node candidate;
    private OptionalLong probedNanos = OptionalLong.empty();

    SilentCandidate(LoopContext context, ShardDriver driver, Shard shard, Node candidate) {
        this.context = context;
        this.driver = driver;
        this.shard = shard;
        this.candidate = candidate;
    }

    /**
     * Has the node probed while its agent is silent.
     *
     * @param lastOrderNanos after this no order to promote is carried out; a promotion lets a node serve for one lease
     */
    Verdict judge(long lastOrderNanos) {
        NodeSight sight = context.sight(candidate);
        if (!sight.agentLost()) {
            return Verdict.OPEN;
        }
        ShardView view = context.view(shard);
        if (view.anyNode(node -> follows(node) && driver.followsNewerPrimary(view, node))) {
            return Verdict.PROMOTED;
        }
        probe();
        long harmlessNanos = lastOrderNanos + context.leaseOf(shard.id()).harmlessAfterNanos();
        if (sight.reachable().orElse(true) || context.now().nanos() - harmlessNanos < 0) {
            return Verdict.OPEN;
        }
        return view.anyNode(SilentCandidate::mayGoOn) || context.now().millisSince(harmlessNanos) > WAIT_FOR_DATA_MILLIS
                ? Verdict.LOST
                : Verdict.OPEN;
    }

    private boolean follows(NodeSight node) {
        return node.isUpAs(NodeRole.REPLICA)
                && node.view().flatMap(NodeView::primary).equals(Optional.of(candidate.id()))
                && !candidate.id().equals(shard.primary().id());
    }

    /** A primary that has started from its disk may lack what the candidate holds. */
    private static boolean mayGoOn(NodeSight node) {
        return node.isUp()
                && node.view()
                        .filter(view -> view.role() == NodeRole.PRIMARY ? !view.isUnproven() : view.synced())
                        .isPresent();
    }

    private void probe() {
        if (probedNanos.isEmpty() || context.now().millisSince(probedNanos.getAsLong()) >= PROBE_EVERY_MILLIS) {
            probedNanos = OptionalLong.of(context.now().nanos());
            context.emit(new Effect.Probe(candidate));
        }
    }
}
