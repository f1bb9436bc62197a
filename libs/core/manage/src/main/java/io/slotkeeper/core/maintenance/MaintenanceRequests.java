package io.slotkeeper.core.maintenance;

import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.BackupReported;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.DrainEnded;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.MaintenanceEnded;
import io.slotkeeper.core.raftlog.MaintenancePaused;
import io.slotkeeper.core.raftlog.NodeDrained;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.ShardReassigned;
import io.slotkeeper.core.raftlog.SlotMapRecord;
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
 * Carries out {@link MaintenanceRequest}s. Each request is validated, committed to the Raft log, and answered when its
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
public final class MaintenanceRequests {
    private static final Set<AnalysisCode> KEYS_LOST =
            Set.of(AnalysisCode.PRIMARY_RESTARTED_EMPTY, AnalysisCode.COPY_WITHHELD);

    private final LoopContext context;
    private final Promotions promotions;
    private final LostShards lostShards;

    public MaintenanceRequests(LoopContext context, Promotions promotions, LostShards lostShards) {
        this.lostShards = lostShards;
        this.context = context;
        this.promotions = promotions;
    }

    public void onRequest(long id, MaintenanceRequest request) {
        if (request instanceof MaintenanceRequest.Pause pause) {
            pause(id, pause);
        } else if (request instanceof MaintenanceRequest.Resume resume) {
            resume(id, resume.shard());
        } else if (request instanceof MaintenanceRequest.Drain drain) {
            find(id, drain.node())
                    .filter(node -> checkManaged(id, context.state().map().shardOf(node.id()), "drain its nodes"))
                    .ifPresent(node -> drain(id, node, drain));
        } else if (request instanceof MaintenanceRequest.ExclusiveDrain exclusive) {
            find(id, exclusive.node())
                    .filter(node -> checkNoneDrained(id, node))
                    .ifPresent(node -> onRequest(id, exclusive.drain()));
        } else if (request instanceof MaintenanceRequest.Undrain undrain) {
            find(id, undrain.node()).ifPresent(node -> undrain(id, node));
        } else if (request instanceof MaintenanceRequest.Reassign reassign) {
            reassign(id, reassign);
        } else if (request instanceof MaintenanceRequest.ReportBackup report) {
            recordBackup(id, report);
        } else if (request instanceof MaintenanceRequest.RecordCaller caller) {
            commit(
                    id,
                    new DecisionRecorded(
                            caller.shard(),
                            "REQUESTED_BY",
                            caller.text(),
                            context.now().epochMillis()),
                    () -> answerDone(id, caller.shard(), Optional.empty(), 0, caller.text()));
        } else if (request instanceof MaintenanceRequest.RecordPresence presence) {
            recordPresence(id, presence);
        }
    }

    private void recordPresence(long id, MaintenanceRequest.RecordPresence presence) {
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
        Runnable answer = () -> answerDone(id, "", Optional.empty(), 0, text);
        if (presence.present() == recordedAsLost) {
            String code = presence.present() ? "COORDINATOR_BACK" : "COORDINATOR_LOST";
            commit(id, new DecisionRecorded("", code, text, context.now().epochMillis()), answer);
        } else {
            answer.run();
        }
    }

    private void recordBackup(long id, MaintenanceRequest.ReportBackup report) {
        if (report.group().equals(Maintenance.CLUSTER) == context.state().map().isStandalone()) {
            context.refuse(id, RefusalCode.UNKNOWN_SHARD, "a backup names its group, unless it is of a cluster");
            return;
        }
        if (!checkShardExists(id, report.group())) {
            return;
        }
        long now = context.now().epochMillis();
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
        commit(id, record, () -> answerDone(id, report.group(), Optional.empty(), 0, "The backup is recorded."));
    }

    private void reassign(long id, MaintenanceRequest.Reassign request) {
        if (context.state().map().isStandalone()) {
            context.refuse(
                    id, RefusalCode.NO_SLOTS, "groups run without cluster mode, so they have no slots to reassign");
            return;
        }
        Optional<Shard> shard = context.state().map().shard(request.shard());
        if (shard.isEmpty()) {
            context.refuse(id, RefusalCode.UNKNOWN_SHARD, context.state().map().unknownShardMessage(request.shard()));
            return;
        }
        if (!context.isManaging()) {
            context.refuse(id, RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, "reassign slots"));
            return;
        }
        try {
            ShardReassigned record = lostShards.reassignment(shard.get());
            String slots = shard.get().slots().size() + " slots of shard " + request.shard() + " go to "
                    + String.join(", ", record.targets().keySet()) + ", without their keys";
            if (request.dryRun()) {
                answerDone(id, request.shard(), Optional.empty(), 0, "The " + slots + ". Nothing was changed.");
            } else {
                commit(
                        id,
                        record,
                        () -> answerDone(
                                id,
                                request.shard(),
                                Optional.empty(),
                                0,
                                "The " + slots + ". Those keys are lost. `slotkeeper remove-shard " + request.shard()
                                        + "` removes the empty shard. To restore the number of shards, run `slotkeeper add-shard` with new nodes after that."));
            }
        } catch (RefusedException e) {
            context.refuse(id, e.code(), e.getMessage());
        }
    }

    private void pause(long id, MaintenanceRequest.Pause pause) {
        if (checkShardExists(id, pause.shard())
                && checkManaged(id, context.state().map().shard(pause.shard()), "pause its failovers")) {
            String text = "Automatic failovers and repairs of " + name(pause.shard()) + " are paused.";
            commit(
                    id,
                    new MaintenancePaused(
                            pause.shard(),
                            pause.forMillis(),
                            pause.reason(),
                            context.now().epochMillis()),
                    () -> answerDone(id, pause.shard(), Optional.empty(), pause.forMillis(), text));
        }
    }

    private void resume(long id, String shard) {
        if (!checkShardExists(id, shard)) {
            return;
        }
        if (!context.state().maintenance().pauses().containsKey(shard)) {
            String other = context.state().maintenance().isPaused(shard)
                    ? " alone; the "
                            + (context.state().map().isStandalone() ? "pause of all groups" : "cluster-wide pause")
                            + " is still in effect"
                    : "";
            answerDone(id, shard, Optional.empty(), 0, "There was no pause of " + name(shard) + other + ".");
            return;
        }
        commit(
                id,
                new MaintenanceEnded(shard, "RESUMED", context.now().epochMillis()),
                () -> answerDone(
                        id, shard, Optional.empty(), 0, "The maintenance pause of " + name(shard) + " has ended."));
    }

    private boolean checkShardExists(long id, String shard) {
        boolean known = shard.equals(Maintenance.CLUSTER)
                || context.state().map().shard(shard).isPresent();
        if (!known) {
            context.refuse(id, RefusalCode.UNKNOWN_SHARD, context.state().map().unknownShardMessage(shard));
        }
        return known;
    }

    /** Refuses a request about a group that is only observed, and returns whether the request may proceed. */
    private boolean checkManaged(long id, Optional<Shard> shard, String action) {
        Optional<Shard> unmanaged = shard.filter(group -> !group.state().isManaged());
        unmanaged.ifPresent(
                group -> context.refuse(id, RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, group, action)));
        return unmanaged.isEmpty();
    }

    private String name(String shard) {
        return shard.equals(Maintenance.CLUSTER) ? "all " + noun() + "s" : noun() + " " + shard;
    }

    private String noun() {
        return ShardNames.noun(context.state().map());
    }

    private Optional<Node> find(long id, String name) {
        NodeNames names = new NodeNames(context);
        Optional<Node> node = names.resolve(name);
        if (node.isEmpty()) {
            RefusedException unknown = names.unknownNode(name);
            context.refuse(id, unknown.code(), unknown.getMessage());
        }
        return node;
    }

    /** Refuses the request if a node of this node's shard is drained or being drained, and returns whether none is. */
    private boolean checkNoneDrained(long id, Node node) {
        Optional<Node> drained = context.state().map().shardOf(node.id()).stream()
                .flatMap(shard -> context.view(shard).nodes())
                .filter(member -> context.state().maintenance().drained().containsKey(member.id())
                        || context.isProposing(drained(member.node(), "").subject()))
                .map(ObservedNode::node)
                .findFirst();
        drained.ifPresent(member -> context.refuse(
                id, RefusalCode.NODE_DRAINED, name(member) + " is already drained; wait until it has restarted"));
        return drained.isEmpty();
    }

    private void drain(long id, Node node, MaintenanceRequest.Drain request) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        String runId = context.observed(node).runId();
        if (shard.isEmpty() && node.isStandalone() && RetiredNodes.keepsItsKeys(context.observed(node))) {
            context.refuse(
                    id,
                    RefusalCode.NOT_IN_CHARGE,
                    name(node) + " is a primary with keys outside every managed group, so no replica would take over;"
                            + " see `slotkeeper status`");
        } else if (shard.isEmpty()) {
            answerDone(id, "", Optional.of(node), 0, name(node) + " is in no " + noun() + ": it is safe to stop.");
        } else if (shard.get().state() != ShardState.ACTIVE) {
            context.refuse(
                    id,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    ShardNames.of(shard.get()) + " is " + shard.get().state().label()
                            + "; wait until it is active again");
        } else if (runId.isEmpty()) {
            context.refuse(
                    id,
                    RefusalCode.REPLICA_DOWN,
                    "the agent of " + name(node)
                            + " has not reported the node, so its restart could not be detected; start the agent");
        } else if (shard.get().primary().id().equals(node.id())) {
            drainPrimary(id, shard.get(), node, runId, request);
        } else {
            drainReplica(id, context.view(shard.get()), node, runId, request.dryRun());
        }
    }

    private void drainReplica(long id, ShardView view, Node node, String runId, boolean dryRun) {
        Optional<RefusedException> stopRefusal = stopRefusal(node);
        if (stopRefusal.isPresent()) {
            context.refuse(id, stopRefusal.get().code(), stopRefusal.get().getMessage());
            return;
        }
        String shard = view.shard().id();
        String text = name(node) + " is a replica of " + shard + ": it is safe to stop." + costOfStop(view, node);
        if (dryRun || context.state().maintenance().drained().containsKey(node.id())) {
            answerDone(id, shard, Optional.of(node), 0, text);
            return;
        }
        // Check again after the commit: until the record is applied, the node can still be elected as the next primary.
        commit(
                id,
                drained(node, runId),
                () -> stopRefusal(node)
                        .ifPresentOrElse(
                                lateRefusal -> {
                                    undo(node, "The drain was cancelled: " + lateRefusal.getMessage());
                                    context.refuse(id, lateRefusal.code(), lateRefusal.getMessage());
                                },
                                () -> answerDone(id, shard, Optional.of(node), 0, text)));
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

    /** Returns why the replica is not safe to stop now; empty if it is. */
    private Optional<RefusedException> stopRefusal(Node replica) {
        return context.state().map().shardOf(replica.id()).flatMap(shard -> {
            ShardView view = context.view(shard);
            if (shard.state() != ShardState.ACTIVE
                    || shard.primary().id().equals(replica.id())
                    || context.isProposing(ProposalSubject.shard(shard.id()))) {
                return Optional.of(new RefusedException(
                        RefusalCode.OPERATION_IN_PROGRESS,
                        "a change to " + ShardNames.of(shard) + " is in progress; try again"));
            }
            boolean answers = view.primary().isUpAs(NodeRole.PRIMARY);
            if (answers
                    && ShardAnalyzer.analyze(view).stream().map(Finding::code).noneMatch(KEYS_LOST::contains)) {
                return Optional.empty();
            }
            return Optional.of(new RefusedException(
                    RefusalCode.PRIMARY_DOWN,
                    "primary " + view.primary().name() + (answers ? " may have lost keys" : " does not answer")
                            + ", so " + name(replica) + " may be needed; wait until the " + noun() + " is healthy"));
        });
    }

    private void drainPrimary(long id, Shard shard, Node node, String runId, MaintenanceRequest.Drain request) {
        PromotionRequest switchover =
                new PromotionRequest(ElectionKind.SWITCHOVER, shard.id(), Optional.empty(), request.timeoutMillis());
        Optional<Result.Refused> refusal = promotions.refusal(switchover);
        if (refusal.isPresent()) {
            boolean noCandidate = refusal.get().code() == RefusalCode.NO_ELIGIBLE_REPLICA;
            context.refuse(id, refusal.get().code(), refusal.get().text() + (noCandidate ? standbyAdvice(shard) : ""));
            return;
        }
        if (request.dryRun()) {
            String text = name(node) + " is the primary of " + shard.id()
                    + ". A replica would take over, and the node would then be safe to stop.";
            answerDone(id, shard.id(), Optional.of(node), 0, text);
            return;
        }
        commit(
                id,
                drained(node, runId),
                () -> promotions.onRequest(switchover, result -> onSwitchoverResult(id, shard, node, result)));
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
        return new NodeDrained(node.id(), runId, context.now().epochMillis());
    }

    private void onSwitchoverResult(long id, Shard shard, Node node, PromotionResult result) {
        if (result instanceof PromotionResult.Promoted promoted) {
            answerDone(
                    id,
                    shard.id(),
                    Optional.of(node),
                    0,
                    name(promoted.primary()) + " is now the primary of " + shard.id() + "; writes were blocked for "
                            + promoted.blockedMicros() / 1000 + " ms. " + name(node) + " is safe to stop.");
            return;
        }
        Result.Refused refused = (Result.Refused) result;
        if (refused.code() != RefusalCode.OUTCOME_UNKNOWN) {
            undo(
                    node,
                    "The drain was cancelled, because the switchover of " + ShardNames.of(shard) + " failed: "
                            + refused.text());
        }
        context.refuse(id, refused.code(), name(node) + " is not safe to stop: " + refused.text());
    }

    private void undo(Node drained, String reason) {
        context.propose(new DrainEnded(
                drained.id(), "DRAIN_FAILED", reason, context.now().epochMillis()));
    }

    private void undrain(long id, Node node) {
        String shard = context.state().map().shardOf(node.id()).map(Shard::id).orElse("");
        if (!context.state().maintenance().drained().containsKey(node.id())) {
            answerDone(id, shard, Optional.of(node), 0, name(node) + " was not drained.");
            return;
        }
        String text = name(node) + " can be promoted again.";
        commit(
                id,
                new DrainEnded(node.id(), "DRAIN_UNDONE", text, context.now().epochMillis()),
                () -> answerDone(id, shard, Optional.of(node), 0, text));
    }

    private static String name(Node node) {
        return node.label();
    }

    private void commit(long id, SlotMapRecord record, Runnable callback) {
        context.proposeFor(
                id,
                record,
                outcome -> outcome.rejection()
                        .ifPresentOrElse(
                                reason -> context.refuse(id, RefusalCode.OPERATION_IN_PROGRESS, reason.text()),
                                callback));
    }

    private void answerDone(long id, String shard, Optional<Node> node, long leftMillis, String text) {
        context.emit(new Effect.Answer(id, new MaintenanceResult.Done(shard, node.map(Node::id), leftMillis, text)));
    }
}
