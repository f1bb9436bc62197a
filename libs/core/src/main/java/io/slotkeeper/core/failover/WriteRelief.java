package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Finding;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardAnalyzer;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Switches over from a primary that lives and refuses its clients, to a replica that would serve them. Nothing is lost by it.
 *
 * <pre>
 * it has refused them for {@link #LASTS_MILLIS}, and a replica could help    switch over
 * no replica can take over                                                  write down why, once for each reason
 * the next one refuses them too                                             wait twice as long before each further switchover
 * </pre>
 */
public final class WriteRelief {
    static final long LASTS_MILLIS = 2000;

    private static final long AGAIN_AFTER_MILLIS = 5000;
    private static final int MOST_DOUBLINGS = 7;
    /** A shard that has served for so long begins anew. */
    private static final long FORGET_AFTER_MILLIS = 1_800_000;

    private final LoopContext context;
    private final Promotions promotions;
    private final Map<String, Long> refusingSince = new HashMap<>();
    private final Map<String, Attempts> attempts = new HashMap<>();

    private record Attempts(int count, long lastNanos, String refusal) {
        long pauseMillis() {
            return AGAIN_AFTER_MILLIS << Math.min(count - 1, MOST_DOUBLINGS);
        }
    }

    public WriteRelief(LoopContext context, Promotions promotions) {
        this.context = context;
        this.promotions = promotions;
    }

    public void attendTo(Shard shard) {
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
                && context.now().millisSince(since) >= LASTS_MILLIS
                && !isResting(shard.id())
                && !view.replicas().isEmpty();
        if (due) {
            Attempts before = attempts.get(shard.id());
            int count = before == null ? 1 : before.count + 1;
            attempts.put(shard.id(), new Attempts(count, context.now().nanos(), before == null ? "" : before.refusal));
            promotions.switchOver(
                    shard.id(), finding.get().code(), finding.get().text(), result -> ended(shard.id(), result));
        }
    }

    private static Optional<Finding> refusal(ShardView view) {
        Optional<WriteObstacle> obstacle =
                Optional.of(view.primary()).flatMap(NodeSight::obstacle).filter(WriteObstacle::replicaHelps);
        return obstacle.isEmpty()
                ? Optional.empty()
                : ShardAnalyzer.analyze(view).stream()
                        .filter(finding -> finding.code() == AnalysisCode.PRIMARY_REFUSES_WRITES)
                        .findFirst();
    }

    private boolean isResting(String shard) {
        Attempts last = attempts.get(shard);
        if (last != null && context.now().millisSince(last.lastNanos) > FORGET_AFTER_MILLIS) {
            attempts.remove(shard);
            return false;
        }
        return last != null && context.now().millisSince(last.lastNanos) < last.pauseMillis();
    }

    private void ended(String shard, PromotionResult result) {
        Attempts last = attempts.get(shard);
        if (last == null || !(result instanceof Result.Refused refused)) {
            return;
        }
        // A refusal costs nothing: it is asked again soon, for the replica may be mended.
        attempts.put(shard, new Attempts(1, last.lastNanos, refused.text()));
        if (!refused.text().equals(last.refusal)) {
            context.note(
                    Effect.Note.Level.WARNING,
                    shard,
                    refused.code().name(),
                    "Shard " + shard + " refuses its clients, and nobody takes over: " + refused.text() + ".");
        }
    }
}
