package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.DataMessages;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.replication.DataSets;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.safety.WaitReason;
import java.util.List;
import java.util.function.Consumer;

/**
 * Resolves a data conflict in favour of the current primary. The operator requests that with a failover that names the
 * primary itself. No election takes place.
 */
final class DataConflictResolver {
    private static final long YIELD_TIMEOUT_MILLIS = 1000;

    private final LoopContext context;
    private final ShardDrivers drivers;
    private final ServingWaits servingWaits;

    DataConflictResolver(LoopContext context, ShardDrivers drivers, ServingWaits servingWaits) {
        this.drivers = drivers;
        this.context = context;
        this.servingWaits = servingWaits;
    }

    /** Makes the current primary's data authoritative. Its replicas do a full sync from it, whatever data they hold. */
    void keepPrimary(Shard shard, PromotionRequest request, Consumer<PromotionResult> answer) {
        Node primary = shard.primary();
        ShardView view = context.view(shard);
        String lossText =
                "The replicas do a full sync from " + primary.label() + ", so writes that only they hold are lost."
                        + DataMessages.bothSides(
                                view, replica -> !view.evidence().wipe(replica).isPermitted());
        long version = context.state().map().version();
        if (request.dryRun()) {
            answer.accept(new PromotionResult.Planned(version, primary, lossText));
            return;
        }
        long began = context.now().nanos();
        long epoch = context.state().nextElectionEpoch(shard);
        // Only the nodes that the operator was shown are overwritten.
        List<ObservedNode> detached = view.replicas().stream()
                .filter(replica -> replica.isUpWithState()
                        && !view.isAttached(replica)
                        && view.evidence()
                                .wipe(replica)
                                .waitReason()
                                .filter(WaitReason::protectsData)
                                .isPresent())
                .toList();
        new DataSets(context).accept(view);
        context.send(
                primary,
                shard.id(),
                epoch,
                PermittedCommands.allowSync(view.evidence().fullSyncOnRequest()),
                context.allowSyncDeadline(primary),
                request.timeoutMillis(),
                outcome -> {
                    if (outcome.done()) {
                        detached.forEach(node -> overwrite(view, node, epoch));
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

    private void overwrite(ShardView view, ObservedNode node, long epoch) {
        Shard shard = view.shard();
        context.send(
                node.node(),
                shard.id(),
                epoch,
                drivers.of(shard).giveUpData(view.evidence().wipeOnRequest(node), node, shard.primary()),
                context.onAgentClock(node.node(), context.now().nanosAfter(YIELD_TIMEOUT_MILLIS)),
                YIELD_TIMEOUT_MILLIS,
                outcome -> {});
    }
}
