package io.slotkeeper.core.decide;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/**
 * Replicas that are waited for before another is promoted. An elected node's data counts, so a latecomer would copy it and lose what it has more.
 *
 * <pre>
 * the candidate                        waits for a replica that
 * is not known to have every write     a new leader has yet to hear
 * holds what it has read from disk     runs and has not told what it holds; or is down, in the primary's first minute
 * </pre>
 */
public final class Latecomers {
    /** For so long after a primary's start a replica that is down may be on its way. */
    public static final long STARTING_MILLIS = 60_000;

    private Latecomers() {}

    /** Why the best of the replicas that are up is not promoted yet. */
    static Optional<SkipReason> objection(ShardView view, NodeSight candidate) {
        for (NodeSight other : view.replicas()) {
            if (!other.id().equals(candidate.id()) && isAwaited(view, candidate, other)) {
                return Optional.of(SkipReason.REPLICA_AWAITED);
            }
        }
        return Optional.empty();
    }

    private static boolean isAwaited(ShardView view, NodeSight candidate, NodeSight other) {
        if (candidate.view().filter(NodeView::synced).isPresent()) {
            return other.isUnheard() && view.lagBytes(candidate) != 0;
        }
        if (other.isUp()) {
            // Its first report comes before its lineage, without which it ranks last.
            return other.dataAwaited();
        }
        return other.runsUnasked() || (!other.isSupplanted() && hasJustStarted(view.primary()));
    }

    private static boolean hasJustStarted(NodeSight primary) {
        return primary.dataAwaited()
                || primary.data()
                        .filter(data -> data.uptimeSeconds() < STARTING_MILLIS / 1000)
                        .isPresent();
    }
}
