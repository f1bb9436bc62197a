package io.slotkeeper.core.repair;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.LossEvents;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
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
    private final LossEvents lossEvents;
    /** By shard, the run ID of a primary that was already running before Slotkeeper was responsible for its writes. */
    private final Map<String, String> initialRunIds = new HashMap<>();

    RestartedPrimaries(LoopContext context) {
        this.context = context;
        this.lossEvents = new LossEvents(context, CODE);
    }

    /** Reports a restarted primary once it accepts writes. */
    void check(ShardView view) {
        Shard shard = view.shard();
        ObservedNode primary = view.primary();
        // A restart aborts the release of a group, so the group stays Slotkeeper's responsibility.
        if ((!context.isManaging(shard) && shard.state() != ShardState.RELEASING)
                || shard.state() == ShardState.FORMING
                || shard.slots().isEmpty()) {
            initialRunIds.put(shard.id(), primary.runId());
        } else if (primary.isUp()
                && primary.reportedState()
                        .filter(current -> !current.refusesWrites())
                        .isPresent()) {
            report(shard, primary);
        }
    }

    /** Reports the primary if it has restarted. Returns true when the report is committed, or none is due. */
    boolean report(Shard shard, ObservedNode primary) {
        ReportedNodeState current = primary.reportedState().orElseThrow();
        if (!current.isUnverified() || current.runId().equals(initialRunIds.get(shard.id()))) {
            return true;
        }
        Optional<ReportedNodeState> before = context.sessionOf(primary.node()).flatMap(AgentSession::previousState);
        if (before.filter(former -> wasInUse(former, current)).isPresent()) {
            return true;
        }
        Optional<ReportedNodeState> previous = before.filter(
                former -> former.role() == NodeRole.PRIMARY && !former.runId().equals(current.runId()));
        return lossEvents.ensureCommitted(
                shard.id(),
                current.runId(),
                () -> primary.name() + " has restarted, and " + ShardNames.of(shard)
                        + " continues with the data from its disk. " + lossText(current, previous)
                        + (context.state().checkpoint(shard.id()).isPresent() ? " It has all confirmed writes." : ""));
    }

    /**
     * Returns whether this process was already verified. A manually promoted replica blocks full syncs too, although it
     * has not restarted.
     */
    private static boolean wasInUse(ReportedNodeState former, ReportedNodeState current) {
        return former.runId().equals(current.runId()) && !former.isUnverified();
    }

    private static String lossText(ReportedNodeState current, Optional<ReportedNodeState> previous) {
        if (previous.isEmpty()) {
            return "It has " + current.keys() + " keys; writes that it had not saved, if there were any, are lost.";
        }
        ReportedNodeState former = previous.get();
        long missing = former.offset() + 1 - current.resumePoint().offset();
        String keys = "It has " + current.keys() + " keys, and had " + former.keys();
        return current.resumePoint().replicationId().equals(former.replicationId()) && missing > 0
                ? keys + "; the " + missing + " bytes of its replication stream after its last RDB are lost."
                : keys + "; writes that it had not saved, if there were any, are lost.";
    }
}
