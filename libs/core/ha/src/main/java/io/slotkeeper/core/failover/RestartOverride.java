package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Handles a forced failover of a shard whose primary has restarted and may lack confirmed writes. The primary's disk may well hold
 * the best data, so this ends the in-sync set instead of promoting a replica, and the ordinary data comparison decides.
 */
final class RestartOverride {
    private final LoopContext context;
    private final ServingWaits servingWaits;
    private final BiConsumer<PromotionRequest, Consumer<PromotionResult>> ordinaryHandler;
    private final Map<InSyncSetEnded, Requester> waiting = new HashMap<>();

    private record Requester(PromotionRequest request, long beganNanos, Consumer<PromotionResult> answer) {}

    RestartOverride(
            LoopContext context,
            ServingWaits servingWaits,
            BiConsumer<PromotionRequest, Consumer<PromotionResult>> ordinaryHandler) {
        this.ordinaryHandler = ordinaryHandler;
        this.context = context;
        this.servingWaits = servingWaits;
    }

    /** Returns whether the request names the restarted primary, or is forced and names no node. */
    boolean handles(PromotionRequest request) {
        return request.kind() == ElectionKind.FAILOVER
                && request.zone().isEmpty()
                && context.state()
                        .map()
                        .shard(request.shard())
                        .filter(shard -> shard.state() == ShardState.ACTIVE && context.isManaging(shard))
                        .map(context::view)
                        .filter(view ->
                                view.hasPrimaryRestarted() && view.primary().isUp())
                        .filter(view -> request.to().isEmpty()
                                ? request.force()
                                : new NodeNames(context)
                                        .resolve(request.to().get())
                                        .equals(Optional.of(view.primary().node())))
                        .isPresent();
    }

    void onRequest(PromotionRequest request, Consumer<PromotionResult> answer) {
        Node primary =
                context.state().map().shard(request.shard()).orElseThrow().primary();
        String loss = "The data that " + primary.label()
                + " has loaded is compared with its replicas', and the newest is kept."
                + " Confirmed writes that are on none of the available nodes are lost.";
        InSyncSetEnded record = new InSyncSetEnded(
                request.shard(), Election.FAILOVER_FORCED, loss, context.now().epochMillis());
        if (!request.force()) {
            answer.accept(new Result.Refused(
                    RefusalCode.CONFIRMED_WRITES_AT_RISK,
                    primary.label() + " has restarted and may lack confirmed writes; add --force to accept that"));
        } else if (request.dryRun()) {
            answer.accept(new PromotionResult.Planned(context.state().map().version(), primary, loss));
        } else if (context.propose(record)) {
            waiting.put(record, new Requester(request, context.now().nanos(), answer));
        } else {
            answer.accept(context.whyNotProposed(record));
        }
    }

    void onApplied(SlotMapRecord record) {
        if (record instanceof InSyncSetEnded ended && waiting.containsKey(ended)) {
            Requester requester = waiting.remove(ended);
            Optional<ShardView> postponed = context.state()
                    .map()
                    .shard(ended.shard())
                    .map(context::view)
                    .filter(ShardConditions::fullSyncPostponed);
            if (postponed.isPresent()) {
                // The comparison would wait for an absent replica, which the operator has already given up.
                ordinaryHandler.accept(withNewestData(requester.request, postponed.get()), requester.answer);
            } else {
                servingWaits.add(requester.request, requester.beganNanos, ended.text(), requester.answer);
            }
        }
    }

    /** A request that names no node promotes the best replica, so it must name the primary if that has the newest data. */
    private static PromotionRequest withNewestData(PromotionRequest request, ShardView view) {
        return ShardConditions.primaryLacksData(view)
                ? request
                : new PromotionRequest(
                        request.kind(),
                        request.shard(),
                        Optional.of(view.primary().node().agent()),
                        request.timeoutMillis(),
                        false,
                        Optional.empty(),
                        true);
    }

    void onProposalFailed(SlotMapRecord record, String reason) {
        if (record instanceof InSyncSetEnded ended && waiting.containsKey(ended)) {
            waiting.remove(ended)
                    .answer
                    .accept(new Result.Refused(
                            RefusalCode.OUTCOME_UNKNOWN,
                            "the decision may or may not have been committed (" + reason
                                    + "); check `slotkeeper status` before you repeat the request"));
        }
    }
}
