package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Switches over from a primary that is up but rejects its clients, for example because its disk is full, to a replica
 * that would serve them. The switchover loses no data.
 *
 * <pre>
 * situation                                                                action
 * the primary has rejected clients for {@link #SWITCH_AFTER_MILLIS},
 * and a replica could serve them                                           switch over
 * no replica can take over                                                 record each reason once
 * the switchover is rolled back                                            retry at growing intervals
 * the new primary soon rejects clients too                                 wait; see {@link FailedRemedies}
 * </pre>
 */
public final class WriteFailureSwitchover {
    static final long SWITCH_AFTER_MILLIS = 2000;

    private static final long MIN_RETRY_MILLIS = 5000;
    private static final AnalysisCode CODE = AnalysisCode.PRIMARY_REFUSES_WRITES;

    private final LoopContext context;
    private final Promotions promotions;
    private final FailedRemedies remedies;
    private final Map<String, Outage> byShard = new HashMap<>();

    /** The time during which one primary rejects clients. */
    private static final class Outage {
        private final NodeId primary;
        private final long sinceNanos;
        private long nextAttemptMillis = SWITCH_AFTER_MILLIS;
        private String recordedReason = "";

        Outage(NodeId primary, long sinceNanos) {
            this.primary = primary;
            this.sinceNanos = sinceNanos;
        }
    }

    public WriteFailureSwitchover(LoopContext context, Promotions promotions) {
        this.context = context;
        this.remedies = new FailedRemedies(context);
        this.promotions = promotions;
    }

    public void reconcile(Shard shard) {
        Optional<Finding> finding = refusal(context.view(shard));
        if (finding.isEmpty()) {
            byShard.remove(shard.id());
            return;
        }
        NodeId primary = shard.primary().id();
        Outage outage = byShard.compute(
                shard.id(),
                (id, known) -> known != null && known.primary.equals(primary)
                        ? known
                        : new Outage(primary, context.now().nanos()));
        long lastedMillis = context.now().millisSince(outage.sinceNanos);
        if (lastedMillis < outage.nextAttemptMillis
                || shard.state() != ShardState.ACTIVE
                || shard.replicas().isEmpty()
                || context.state().maintenance().isPaused(shard.id())) {
            return;
        }
        outage.nextAttemptMillis = lastedMillis + MIN_RETRY_MILLIS;
        if (remedies.mustWait(shard, lastedMillis)) {
            recordOnce(shard.id(), outage, FailedRemedies.REASON.name(), FailedRemedies.REASON.text());
        } else {
            remedies.onAttempt(shard);
            switchOver(shard.id(), outage, finding.get());
        }
    }

    private static Optional<Finding> refusal(ShardView view) {
        return view.primary()
                .obstacle()
                .filter(WriteObstacle::replicaHelps)
                .flatMap(obstacle -> ShardAnalyzer.analyze(view).stream()
                        .filter(finding -> finding.code() == CODE)
                        .findFirst());
    }

    private void switchOver(String shard, Outage outage, Finding finding) {
        promotions.switchOver(shard, Optional.empty(), CODE.name(), finding.text(), result -> {
            if (result instanceof Result.Refused refused) {
                recordOnce(shard, outage, refused.code().name(), refused.text());
            }
        });
        if (context.isProposing(ProposalSubject.shard(shard))) {
            // A refused switchover costs nothing, but one that is rolled back has paused the clients.
            outage.nextAttemptMillis +=
                    Math.min(context.now().millisSince(outage.sinceNanos), FailedRemedies.HOLD_MILLIS);
        }
    }

    private void recordOnce(String shard, Outage outage, String code, String reason) {
        if (!reason.equals(outage.recordedReason)) {
            outage.recordedReason = reason;
            context.recordEvent(
                    Effect.ReportEvent.Level.WARNING,
                    shard,
                    code,
                    "The primary of shard " + shard + " rejects clients, but is not switched over: " + reason + ".");
        }
    }
}
