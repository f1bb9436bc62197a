package io.slotkeeper.core.repair;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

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

    /** The last proposed event, by shard ID. */
    private final Map<String, DecisionRecorded> proposed = new HashMap<>();

    /** By shard, the run ID of a primary that was already running before Slotkeeper was responsible for its writes. */
    private final Map<String, String> initialRunIds = new HashMap<>();

    RestartedPrimaries(LoopContext context) {
        this.context = context;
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
        } else if (primary.isUp() && primary.reports(current -> !current.refusesWrites())) {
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
        return ensureCommitted(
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

    /**
     * Returns whether the history already has the event for the given process. Proposes the event if it does not. An ordinary
     * event is dropped if its proposal fails, but this one is proposed until it is committed. It names the run ID, so that a
     * new leader can find it.
     */
    private boolean ensureCommitted(String shard, String runId, Supplier<String> text) {
        String suffix = " (run id " + runId + ")";
        if (context.state().history().stream()
                .anyMatch(entry -> entry.code().equals(CODE)
                        && entry.shard().equals(shard)
                        && entry.text().endsWith(suffix))) {
            return true;
        }
        DecisionRecorded last = proposed.get(shard);
        if (last == null || !context.isProposing(last.subject())) {
            DecisionRecorded event = new DecisionRecorded(
                    shard, CODE, text.get() + suffix, context.now().epochMillis());
            proposed.put(shard, event);
            context.recordEvent(Effect.ReportEvent.Level.WARNING, shard, CODE, event.text());
        }
        return false;
    }
}
