package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.ShardConditions;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Effect.ReportEvent.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.function.Consumer;

/**
 * Resolves a data conflict in favour of the current primary. The operator requests that with a failover that names the
 * primary itself. No election takes place.
 */
final class DataConflictResolver {
    private static final long YIELD_TIMEOUT_MILLIS = 1000;

    private final LoopContext context;
    private final ServingWaits servingWaits;

    DataConflictResolver(LoopContext context, ServingWaits servingWaits) {
        this.context = context;
        this.servingWaits = servingWaits;
    }

    /** Makes the current primary's data authoritative. Its replicas do a full sync from it, whatever data they hold. */
    void keepPrimary(Shard shard, PromotionRequest request, Consumer<PromotionResult> answer) {
        Node primary = shard.primary();
        String lossText =
                "The replicas do a full sync from " + primary.label() + ", so writes that only they hold are lost.";
        long version = context.state().map().version();
        if (request.dryRun()) {
            answer.accept(new PromotionResult.Planned(version, primary, lossText));
            return;
        }
        long began = context.now().nanos();
        long epoch = context.state().nextElectionEpoch(shard);
        context.send(
                primary,
                shard.id(),
                epoch,
                new AgentCommand.AllowSync(),
                context.allowSyncDeadline(primary),
                request.timeoutMillis(),
                outcome -> {
                    if (outcome.done()) {
                        flushFormerPrimaries(shard, epoch);
                        context.recordEvent(
                                Level.INFO,
                                shard.id(),
                                "PRIMARY_KEPT",
                                "The data on " + primary.label() + " is kept, as requested. " + lossText);
                        servingWaits.add(request, began, lossText, answer);
                    } else {
                        answer.accept(new Result.Refused(
                                RefusalCode.PRIMARY_DOWN,
                                "full syncs could not be enabled on " + primary.label() + ": " + outcome.text()));
                    }
                });
    }

    /**
     * Makes former primaries delete their keys if gossip will not demote them. Such a node cannot become a replica
     * while it holds keys.
     */
    private void flushFormerPrimaries(Shard shard, long epoch) {
        ShardView view = context.view(shard);
        view.replicas().stream()
                .filter(replica -> ShardConditions.wouldLoseKeysAsReplica(view, replica))
                .forEach(former -> context.send(
                        former.node(),
                        shard.id(),
                        epoch,
                        shard.isStandalone()
                                ? new AgentCommand.Replicate(Endpoint.of(shard.primary()), former.runId())
                                : new AgentCommand.Yield(),
                        context.onAgentClock(former.node(), context.now().nanosAfter(YIELD_TIMEOUT_MILLIS)),
                        YIELD_TIMEOUT_MILLIS,
                        outcome -> {}));
    }
}
