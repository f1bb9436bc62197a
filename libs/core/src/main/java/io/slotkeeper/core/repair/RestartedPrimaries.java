package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.LossNotes;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reports a primary that has restarted and continues with the data from its own disk. No election records that in the
 * history, although the writes that it had not saved are lost.
 *
 * <p>The report is due when the primary accepts writes, and at the latest before a full sync may overwrite its
 * replicas. Every primary that has blocked full syncs since its start is reported, unless this leader knows that the
 * process has lost nothing.
 */
final class RestartedPrimaries {
    private static final String CODE = "PRIMARY_RESTARTED";

    private final LoopContext context;
    private final LossNotes notes;
    /** By shard, the run ID of a primary that was already running before Slotkeeper was responsible for its writes. */
    private final Map<String, String> initialRuns = new HashMap<>();

    RestartedPrimaries(LoopContext context) {
        this.context = context;
        this.notes = new LossNotes(context, CODE);
    }

    /** Reports a restarted primary once it accepts writes. */
    void check(ShardView view) {
        Shard shard = view.shard();
        NodeSight primary = view.primary();
        if (!context.inCharge()
                || shard.state() == ShardState.FORMING
                || shard.slots().isEmpty()) {
            initialRuns.put(shard.id(), primary.runId());
        } else if (primary.isUp()
                && primary.view().filter(now -> !now.refusesWrites()).isPresent()) {
            report(shard, primary);
        }
    }

    /** Reports the primary if it has restarted. Returns true when the report is committed, or none is due. */
    boolean report(Shard shard, NodeSight primary) {
        NodeView now = primary.view().orElseThrow();
        if (!now.isUnproven() || now.runId().equals(initialRuns.get(shard.id()))) {
            return true;
        }
        Optional<NodeView> before = context.sessionOf(primary.node()).flatMap(AgentSession::former);
        if (before.filter(former -> wasInUse(former, now)).isPresent()) {
            return true;
        }
        Optional<NodeView> previous = before.filter(
                former -> former.role() == NodeRole.PRIMARY && !former.runId().equals(now.runId()));
        return notes.commit(
                shard.id(),
                now.runId(),
                () -> primary.name() + " has restarted, and shard " + shard.id()
                        + " continues with the data from its disk. " + loss(now, previous));
    }

    /**
     * Returns whether this process was already verified. A manually promoted replica blocks full syncs too, although it
     * has not restarted.
     */
    private static boolean wasInUse(NodeView former, NodeView now) {
        return former.runId().equals(now.runId()) && !former.isUnproven();
    }

    private static String loss(NodeView now, Optional<NodeView> previous) {
        if (previous.isEmpty()) {
            return "It has " + now.keys() + " keys; writes that it had not saved, if there were any, are lost.";
        }
        NodeView former = previous.get();
        long missing = former.offset() + 1 - now.resumed().offset();
        String keys = "It has " + now.keys() + " keys, and had " + former.keys();
        return now.resumed().replicationId().equals(former.replicationId()) && missing > 0
                ? keys + "; the " + missing + " bytes of its replication stream after its last RDB are lost."
                : keys + "; writes that it had not saved, if there were any, are lost.";
    }
}
