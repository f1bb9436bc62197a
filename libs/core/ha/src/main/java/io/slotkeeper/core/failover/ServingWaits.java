package io.slotkeeper.core.failover;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Holds back the answer to a request that only unblocks a shard. The data comparison, perhaps an election, and the end of the
 * fence still follow, and the answer must name their result.
 */
final class ServingWaits {
    private final ClusterModel context;
    private final List<Wait> waits = new ArrayList<>();

    private record Wait(PromotionRequest request, long beganNanos, String lossText, Consumer<PromotionResult> answer) {}

    ServingWaits(ClusterModel context) {
        this.context = context;
    }

    /** Answers the request when its shard serves verified data, or with {@code OUTCOME_UNKNOWN} when its time is up. */
    void add(PromotionRequest request, long beganNanos, String lossText, Consumer<PromotionResult> answer) {
        waits.add(new Wait(request, beganNanos, lossText, answer));
    }

    void reconcile(Shard shard) {
        for (Wait wait : List.copyOf(waits)) {
            if (wait.request.shard().equals(shard.id())) {
                result(wait, shard).ifPresent(result -> {
                    waits.remove(wait);
                    wait.answer.accept(result);
                });
            }
        }
    }

    private Optional<PromotionResult> result(Wait wait, Shard shard) {
        Optional<String> refusal = context.servingRefusal(shard);
        if (refusal.isEmpty()) {
            return Optional.of(new PromotionResult.Promoted(
                    context.state().map().version(),
                    shard.primary(),
                    context.now().microsSince(wait.beganNanos),
                    0,
                    wait.lossText));
        }
        return context.now().millisSince(wait.beganNanos)
                        <= wait.request.timeoutMillis() + Promotions.ANSWER_MARGIN_MILLIS
                ? Optional.empty()
                : Optional.of(new Result.Refused(
                        RefusalCode.OUTCOME_UNKNOWN,
                        "the decision is committed, but " + ShardNames.of(shard) + " is not ready yet. " + refusal.get()
                                + " Follow `slotkeeper status`"));
    }
}
