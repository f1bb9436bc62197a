package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.request.PromotionResult;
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
 * the new primary rejects clients too                                      double the delay before each
 *                                                                          further switchover
 * </pre>
 */
public final class WriteFailureSwitchover {
    static final long SWITCH_AFTER_MILLIS = 2000;

    private static final long MIN_BACKOFF_MILLIS = 5000;
    private static final int MAX_DOUBLINGS = 7;
    /** The backoff is reset after this time without another attempt. */
    private static final long RESET_AFTER_MILLIS = 1_800_000;

    private final LoopContext context;
    private final Promotions promotions;
    private final Map<String, Long> refusingSince = new HashMap<>();
    private final Map<String, Attempts> attempts = new HashMap<>();

    private record Attempts(int count, long lastNanos, String refusal) {
        long backoffMillis() {
            return MIN_BACKOFF_MILLIS << Math.min(count - 1, MAX_DOUBLINGS);
        }
    }

    public WriteFailureSwitchover(LoopContext context, Promotions promotions) {
        this.context = context;
        this.promotions = promotions;
    }

    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        Optional<Finding> finding = refusal(view);
        if (finding.isEmpty()) {
            refusingSince.remove(shard.id());
            return;
        }
        long since =
                refusingSince.computeIfAbsent(shard.id(), id -> context.now().nanos());
        boolean due = shard.state() == ShardState.ACTIVE
                && !context.state().maintenance().isPaused(shard.id())
                && context.now().millisSince(since) >= SWITCH_AFTER_MILLIS
                && !checkBackingOff(shard.id())
                && !view.replicas().isEmpty();
        if (due) {
            Attempts before = attempts.get(shard.id());
            int count = before == null ? 1 : before.count + 1;
            attempts.put(shard.id(), new Attempts(count, context.now().nanos(), before == null ? "" : before.refusal));
            promotions.switchOver(
                    shard.id(),
                    Optional.empty(),
                    finding.get().code().name(),
                    finding.get().text(),
                    result -> onResult(shard.id(), result));
        }
    }

    private static Optional<Finding> refusal(ShardView view) {
        Optional<WriteObstacle> obstacle =
                Optional.of(view.primary()).flatMap(ObservedNode::obstacle).filter(WriteObstacle::replicaHelps);
        return obstacle.isEmpty()
                ? Optional.empty()
                : ShardAnalyzer.analyze(view).stream()
                        .filter(finding -> finding.code() == AnalysisCode.PRIMARY_REFUSES_WRITES)
                        .findFirst();
    }

    private boolean checkBackingOff(String shard) {
        Attempts last = attempts.get(shard);
        if (last != null && context.now().millisSince(last.lastNanos) > RESET_AFTER_MILLIS) {
            attempts.remove(shard);
            return false;
        }
        return last != null && context.now().millisSince(last.lastNanos) < last.backoffMillis();
    }

    private void onResult(String shard, PromotionResult result) {
        Attempts last = attempts.get(shard);
        if (last == null || !(result instanceof Result.Refused refused)) {
            return;
        }
        // A refused switchover costs nothing, so retry soon: the replica may have recovered by then.
        attempts.put(shard, new Attempts(1, last.lastNanos, refused.text()));
        if (!refused.text().equals(last.refusal)) {
            context.recordEvent(
                    Effect.ReportEvent.Level.WARNING,
                    shard,
                    refused.code().name(),
                    "The primary of shard " + shard + " rejects clients, but the automatic switchover failed: "
                            + refused.text() + ".");
        }
    }
}
