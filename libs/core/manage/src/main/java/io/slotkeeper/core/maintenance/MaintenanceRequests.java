package io.slotkeeper.core.maintenance;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardReassigned;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.MaintenanceRecord.BackupReported;
import io.slotkeeper.core.raftlog.MaintenanceRecord.DrainEnded;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenanceEnded;
import io.slotkeeper.core.raftlog.MaintenanceRecord.MaintenancePaused;
import io.slotkeeper.core.raftlog.MaintenanceRecord.NodeDrained;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.repair.LostShards;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Carries out one {@link MaintenanceRequest}. It is validated, committed to the Raft log, and answered when its
 * record is applied.
 *
 * <pre>
 * request          steps
 * Pause, Resume    commit the change
 * Drain a replica  check that the shard does not need the replica, commit the drain, then check again
 * Drain a primary  check that a replica can take over, commit the drain, then switch over;
 *                  undo the drain if the switchover fails
 * Undrain          commit that the node can be promoted again
 * Reassign         check that no node of the shard is left, then commit the new owners of its slots
 * ReportBackup     commit the outcome
 * RecordCaller     commit the history event
 * RecordPresence   commit the history event, if it is news
 * </pre>
 */
public record MaintenanceRequests(
        LoopContext context, Promotions promotions, LostShards lostShards, Responder responder) {
    private static final Set<AnalysisCode> KEYS_LOST =
            Set.of(AnalysisCode.PRIMARY_RESTARTED_EMPTY, AnalysisCode.COPY_WITHHELD);

    public void onRequest(MaintenanceRequest request) {
        switch (request) {
            case MaintenanceRequest.Pause pause -> pause(pause);
            case MaintenanceRequest.Resume resume -> resume(resume.shard());
            case MaintenanceRequest.Drain drain -> drain(find(drain.node()), drain);
            case MaintenanceRequest.ExclusiveDrain exclusive ->
                drain(requireNoneDrained(find(exclusive.node())), exclusive.drain());
            case MaintenanceRequest.Undrain undrain -> undrain(find(undrain.node()));
            case MaintenanceRequest.Reassign reassign -> reassign(reassign);
            case MaintenanceRequest.ReportBackup report -> recordBackup(report);
            case MaintenanceRequest.RecordCaller(String shard, String text) ->
                responder.commit(
                        new DecisionRecorded(shard, "REQUESTED_BY", text, nowMillis()), () -> done(shard, text));
            case MaintenanceRequest.RecordPresence presence -> recordPresence(presence);
            default -> throw new IllegalArgumentException(request + " has its own handler");
        }
    }

    private void recordPresence(MaintenanceRequest.RecordPresence presence) {
        String subject = "Coordinator " + presence.coordinator() + " is ";
        boolean recordedAsLost = context.state().history().stream()
                .filter(entry ->
                        entry.code().startsWith("COORDINATOR_") && entry.text().startsWith(subject))
                .reduce((earlier, later) -> later)
                .filter(last -> last.code().equals("COORDINATOR_LOST"))
                .isPresent();
        String text = subject
                + (presence.present()
                        ? "back."
                        : "unreachable. Start it again, because failovers need a quorum of the coordinators.");
        Runnable answer = () -> done("", text);
        if (presence.present() == recordedAsLost) {
            String code = presence.present() ? "COORDINATOR_BACK" : "COORDINATOR_LOST";
            responder.commit(new DecisionRecorded("", code, text, nowMillis()), answer);
        } else {
            answer.run();
        }
    }

    private void recordBackup(MaintenanceRequest.ReportBackup report) {
        if (report.group().equals(Maintenance.CLUSTER) == context.state().map().isStandalone()) {
            throw new RefusedException(
                    RefusalCode.UNKNOWN_SHARD, "a backup names its group, unless it is of a cluster");
        }
        checkShardExists(report.group());
        long now = nowMillis();
        String subject = "A backup" + (report.group().isEmpty() ? "" : " of group " + report.group());
        BackupReported record = switch (report.outcome()) {
            case GOOD -> new BackupReported(report.group(), Math.max(1, now - report.ageMillis()), "", "", now);
            case SUSPECT ->
                new BackupReported(
                        report.group(), 0, "BACKUP_SUSPECT", (subject + " is suspect. " + report.text()).strip(), now);
            case FAILED ->
                new BackupReported(
                        report.group(), 0, "BACKUP_FAILED", (subject + " has failed. " + report.text()).strip(), now);
        };
        responder.commit(record, () -> done(report.group(), "The backup is recorded."));
    }

    private void reassign(MaintenanceRequest.Reassign request) {
        SlotMap map = context.state().map();
        String id = request.shard();
        if (map.isStandalone()) {
            throw new RefusedException(
                    RefusalCode.NO_SLOTS, "groups run without cluster mode, so they have no slots to reassign");
        }
        Shard shard = map.shard(id).orElseThrow(() -> unknownShard(id));
        NotManaging.check(context, "reassign slots");
        ShardReassigned record = lostShards.reassignment(shard);
        String text = "The " + shard.slots().size() + " slots of shard " + id + " go to "
                + String.join(", ", record.targets().keySet()) + ", without their keys. ";
        if (request.dryRun()) {
            done(id, text + "Nothing was changed.");
        } else {
            String advice = "Those keys are lost. `slotkeeper remove-shard " + id
                    + "` removes the empty shard. To restore the number of shards, run `slotkeeper add-shard` with new nodes after that.";
            responder.commit(record, () -> done(id, text + advice));
        }
    }

    private void pause(MaintenanceRequest.Pause pause) {
        String shard = pause.shard();
        checkShardExists(shard);
        context.state().map().shard(shard).ifPresent(known -> checkManaged(known, "pause its failovers"));
        String text = "Automatic failovers and repairs of " + name(shard) + " are paused.";
        responder.commit(
                new MaintenancePaused(shard, pause.forMillis(), pause.reason(), nowMillis()),
                () -> responder.answer(new MaintenanceResult.Done(shard, Optional.empty(), pause.forMillis(), text)));
    }

    private void resume(String shard) {
        checkShardExists(shard);
        if (!context.state().maintenance().pauses().containsKey(shard)) {
            String other = context.state().maintenance().isPaused(shard)
                    ? " alone; the "
                            + (context.state().map().isStandalone() ? "pause of all groups" : "cluster-wide pause")
                            + " is still in effect"
                    : "";
            done(shard, "There was no pause of " + name(shard) + other + ".");
            return;
        }
        responder.commit(
                new MaintenanceEnded(shard, "RESUMED", nowMillis()),
                () -> done(shard, "The maintenance pause of " + name(shard) + " has ended."));
    }

    private void checkShardExists(String shard) {
        if (!shard.equals(Maintenance.CLUSTER)
                && context.state().map().shard(shard).isEmpty()) {
            throw unknownShard(shard);
        }
    }

    private RefusedException unknownShard(String shard) {
        return new RefusedException(
                RefusalCode.UNKNOWN_SHARD, context.state().map().unknownShardMessage(shard));
    }

    /** Refuses a request about a group that is only observed. */
    private void checkManaged(Shard shard, String action) {
        if (!shard.state().isManaged()) {
            NotManaging.check(context, shard, action);
        }
    }

    private Node find(String name) {
        NodeNames names = new NodeNames(context);
        return names.resolve(name).orElseThrow(() -> names.unknownNode(name));
    }

    /** Refuses the request if a node of this node's shard is drained or being drained. */
    private Node requireNoneDrained(Node node) {
        for (Node member : context.state().map().shardOf(node.id()).stream()
                .flatMap(Shard::nodes)
                .toList()) {
            if (isDrained(member) || context.isProposing(drained(member, "").subject())) {
                throw new RefusedException(
                        RefusalCode.NODE_DRAINED, member.label() + " is already drained; wait until it has restarted");
            }
        }
        return node;
    }

    private boolean isDrained(Node node) {
        return context.state().maintenance().drained().containsKey(node.id());
    }

    private String name(String shard) {
        return ShardNames.ofPause(context.state().map(), shard);
    }

    private String noun() {
        return ShardNames.noun(context.state().map());
    }

    private void drain(Node node, MaintenanceRequest.Drain request) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        shard.ifPresent(known -> checkManaged(known, "drain its nodes"));
        String runId = context.observed(node).runId();
        if (shard.isEmpty() && node.isStandalone() && RetiredNodes.keepsItsKeys(context.observed(node))) {
            throw new RefusedException(
                    RefusalCode.NOT_IN_CHARGE,
                    node.label() + " is a primary with keys outside every managed group, so no replica would take over;"
                            + " see `slotkeeper status`");
        } else if (shard.isEmpty()) {
            done("", node, node.label() + " is in no " + noun() + ": it is safe to stop.");
        } else if (shard.get().state() != ShardState.ACTIVE) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    ShardNames.of(shard.get()) + " is " + shard.get().state().label()
                            + "; wait until it is active again");
        } else if (runId.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.REPLICA_DOWN,
                    "the agent of " + node.label()
                            + " has not reported the node, so its restart could not be detected; start the agent");
        } else if (shard.get().primary().id().equals(node.id())) {
            drainPrimary(shard.get(), node, runId, request);
        } else {
            drainReplica(context.view(shard.get()), node, runId, request.dryRun());
        }
    }

    private void drainReplica(ShardView view, Node node, String runId, boolean dryRun) {
        checkSafeToStop(node);
        String shard = view.shard().id();
        String text = node.label() + " is a replica of " + shard + ": it is safe to stop." + costOfStop(view, node);
        if (dryRun || isDrained(node)) {
            done(shard, node, text);
            return;
        }
        // Check again after the commit: until the record is applied, the node can still be elected as the next primary.
        responder.commit(drained(node, runId), () -> {
            try {
                checkSafeToStop(node);
            } catch (RefusedException refused) {
                undo(node, "The drain was cancelled: " + refused.getMessage());
                throw refused;
            }
            done(shard, node, text);
        });
    }

    private void checkSafeToStop(Node replica) {
        Shard shard = context.state().map().shardOf(replica.id()).orElse(null);
        if (shard == null) {
            return;
        }
        if (shard.state() != ShardState.ACTIVE
                || shard.primary().id().equals(replica.id())
                || context.isProposing(ProposalSubject.shard(shard.id()))) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a change to " + ShardNames.of(shard) + " is in progress; try again");
        }
        ShardView view = context.view(shard);
        boolean answers = view.primary().isUpAs(NodeRole.PRIMARY);
        if (!answers || ShardAnalyzer.analyze(view).stream().map(Finding::code).anyMatch(KEYS_LOST::contains)) {
            throw new RefusedException(
                    RefusalCode.PRIMARY_DOWN,
                    "primary " + view.primary().name() + (answers ? " may have lost keys" : " does not answer")
                            + ", so " + replica.label() + " may be needed; wait until the " + noun() + " is healthy");
        }
    }

    /** Returns a sentence about what the shard cannot do without the replica, after a space; or an empty string. */
    private String costOfStop(ShardView view, Node replica) {
        List<ObservedNode> others = view.replicas().stream()
                .filter(other -> other.isUp() && !other.id().equals(replica.id()))
                .toList();
        if (!others.stream().allMatch(context.eligibility()::isStandby)) {
            return "";
        }
        return " Until it is back, the " + noun() + " has no replica to fail over to"
                + (others.isEmpty() && view.checkpoint().isPresent() ? ", and no write can be confirmed." : ".");
    }

    private void drainPrimary(Shard shard, Node node, String runId, MaintenanceRequest.Drain request) {
        PromotionRequest switchover =
                new PromotionRequest(ElectionKind.SWITCHOVER, shard.id(), Optional.empty(), request.timeoutMillis());
        Optional<Result.Refused> refusal = promotions.refusal(switchover);
        if (refusal.isPresent()) {
            boolean noCandidate = refusal.get().code() == RefusalCode.NO_ELIGIBLE_REPLICA;
            throw new RefusedException(
                    refusal.get().code(), refusal.get().text() + (noCandidate ? standbyAdvice(shard) : ""));
        }
        if (request.dryRun()) {
            String text = node.label() + " is the primary of " + shard.id()
                    + ". A replica would take over, and the node would then be safe to stop.";
            done(shard.id(), node, text);
            return;
        }
        responder.commit(
                drained(node, runId),
                () -> promotions.onRequest(switchover, result -> onSwitchoverResult(shard, node, result)));
    }

    private String standbyAdvice(Shard shard) {
        return context.view(shard).replicas().stream()
                .filter(replica -> replica.isUp() && context.eligibility().isStandby(replica))
                .findFirst()
                .map(standby -> "; a drain never promotes a standby, so run `slotkeeper switchover " + shard.id()
                        + " --to " + standby.node().agent() + "` first if you want that")
                .orElse("");
    }

    private NodeDrained drained(Node node, String runId) {
        return new NodeDrained(node.id(), runId, nowMillis());
    }

    private void onSwitchoverResult(Shard shard, Node node, PromotionResult result) {
        if (result instanceof PromotionResult.Promoted promoted) {
            done(
                    shard.id(),
                    node,
                    promoted.primary().label() + " is now the primary of " + shard.id() + "; writes were blocked for "
                            + promoted.blockedMicros() / 1000 + " ms. " + node.label() + " is safe to stop.");
            return;
        }
        Result.Refused refused = (Result.Refused) result;
        if (refused.code() != RefusalCode.OUTCOME_UNKNOWN) {
            undo(
                    node,
                    "The drain was cancelled, because the switchover of " + ShardNames.of(shard) + " failed: "
                            + refused.text());
        }
        responder.refuse(refused.code(), node.label() + " is not safe to stop: " + refused.text());
    }

    private void undo(Node drained, String reason) {
        context.propose(new DrainEnded(drained.id(), "DRAIN_FAILED", reason, nowMillis()));
    }

    private void undrain(Node node) {
        String shard = context.state().map().shardOf(node.id()).map(Shard::id).orElse("");
        if (!isDrained(node)) {
            done(shard, node, node.label() + " was not drained.");
            return;
        }
        String text = node.label() + " can be promoted again.";
        responder.commit(new DrainEnded(node.id(), "DRAIN_UNDONE", text, nowMillis()), () -> done(shard, node, text));
    }

    private long nowMillis() {
        return context.now().epochMillis();
    }

    private void done(String shard, String text) {
        responder.answer(new MaintenanceResult.Done(shard, Optional.empty(), 0, text));
    }

    private void done(String shard, Node node, String text) {
        responder.answer(new MaintenanceResult.Done(shard, Optional.of(node.id()), 0, text));
    }
}
