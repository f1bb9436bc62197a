package io.slotkeeper.core.control;

import io.slotkeeper.core.adopt.Adoption;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.drill.Drills;
import io.slotkeeper.core.failover.Failovers;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.failover.WriteRelief;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.lease.StrictWrites;
import io.slotkeeper.core.maintenance.Drains;
import io.slotkeeper.core.maintenance.MaintenanceRequests;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.Joins;
import io.slotkeeper.core.membership.Registration;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.migrate.Migrations;
import io.slotkeeper.core.migrate.PlanWeighing;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.Differences;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.OperationWatch;
import io.slotkeeper.core.overview.Overviews;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.ClusterInitialized;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.LeaderPresent;
import io.slotkeeper.core.record.Maintenance;
import io.slotkeeper.core.record.ReplicasRequired;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.repair.LostShards;
import io.slotkeeper.core.repair.Reconciler;
import io.slotkeeper.core.repair.RepairDispatcher;
import io.slotkeeper.core.repair.SlotRepairs;
import io.slotkeeper.core.repair.WatchedRepairs;
import io.slotkeeper.core.request.CustodyRequest;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.reshard.OperationRequests;
import io.slotkeeper.core.reshard.Spares;
import java.util.Optional;
import java.util.Set;

/**
 * The leader role of the control loop: all components that make decisions, with their in-memory state. An instance is
 * created when this coordinator becomes the leader and dropped when it steps down, so no state survives a leadership.
 * The next leader needs only the Raft log and the agents' heartbeats.
 */
final class Leadership {
    private final LoopContext context;
    private final String freshClusterId;
    private final Registration registration;
    private final Formation formation;
    private final Joins joins;
    private final RetiredNodes retiredNodes;
    private final Leases leases;
    private final StrictWrites strictWrites;
    private final WriteRelief writeRelief;
    private final Promotions promotions;
    private final Failovers failovers;
    private final Reconciler reconciler;
    private final WatchedRepairs watchedRepairs;
    private final LostShards lostShards;
    private final SlotRepairs slotRepairs;
    private final Migrations migrations;
    private final OperationRequests operations;
    private final Spares spares;
    private final Pauses pauses;
    private final Drains drains;
    private final MaintenanceRequests maintenanceRequests;
    private final Adoption adoption;
    private final OperationWatch operationWatch;
    private final Differences differences;
    private final Declarations declarations;
    private final Overviews overviews;
    private final Drills drills;
    private final Quiet quiet;
    private final Warmth warmth;

    /**
     * Creates the components of a new leadership.
     *
     * @param freshClusterId the ID to assign if the cluster has none yet
     */
    Leadership(LoopContext context, String freshClusterId) {
        this.context = context;
        this.freshClusterId = freshClusterId;
        registration = new Registration(context);
        formation = new Formation(context);
        joins = new Joins(context);
        leases = new Leases(context);
        retiredNodes = new RetiredNodes(context, leases);
        strictWrites = new StrictWrites(context);
        promotions = new Promotions(context, leases);
        failovers = new Failovers(context, promotions, leases);
        writeRelief = new WriteRelief(context, promotions);
        RepairDispatcher dispatcher = new RepairDispatcher(context);
        reconciler = new Reconciler(context, leases, dispatcher);
        watchedRepairs = new WatchedRepairs(context);
        lostShards = new LostShards(context, leases, dispatcher);
        slotRepairs = new SlotRepairs(context, leases, dispatcher);
        migrations = new Migrations(context, leases);
        operations = new OperationRequests(context, new PlanWeighing(migrations));
        spares = new Spares(context);
        pauses = new Pauses(context);
        drains = new Drains(context);
        maintenanceRequests = new MaintenanceRequests(context, promotions, lostShards);
        declarations = new Declarations(context);
        adoption = new Adoption(context, declarations);
        operationWatch = new OperationWatch(context, Optional.of(migrations));
        differences = new Differences(context);
        overviews = new Overviews(context, pauses, operationWatch, differences);
        drills = new Drills(context, promotions, overviews);
        quiet = new Quiet(context);
        warmth = new Warmth(context, quiet);
    }

    /** Initialises an empty Raft log, or resumes the work of the previous leader. */
    void begin() {
        leases.tick();
        pauses.begin();
        if (!context.state().initialized()) {
            initialize();
            return;
        }
        context.propose(new LeaderPresent(context.term()));
        registration.compareSettings();
        promotions.resumeAll();
        // Check all shards now: a primary may have failed together with the previous leader.
        context.state().map().shards().forEach(this::attendTo);
    }

    /** Proposes the first record of the Raft log. Called again on each tick until the record is committed. */
    private void initialize() {
        context.propose(new ClusterInitialized(
                freshClusterId, context.options().wanted(), context.now().epochMillis()));
    }

    void tick() {
        operationWatch.tick();
        if (!context.state().initialized()) {
            initialize();
        } else if (quiet.isLookDue()) {
            look();
            warmth.keep();
            leases.tick();
        } else {
            warmth.keep();
            leases.tickWhenQuiet();
        }
    }

    private void look() {
        formation.planWhenGathered();
        context.findForgottenOwners();
        context.state().map().shards().forEach(this::attendTo);
        migrations.attend();
        operations.tick();
        differences.tick();
        declarations.tick();
        adoption.tick();
        pauses.tick();
        if (context.inCharge()) {
            // This also runs during a maintenance pause, because the operator has requested the removal of these nodes.
            retiredNodes.tick();
            slotRepairs.tick();
        }
        if (context.inCharge() && !context.state().maintenance().isPaused(Maintenance.CLUSTER)) {
            spares.tick();
        }
    }

    /** Records activity, so that the next ticks check the whole cluster. */
    void stirred() {
        quiet.stir();
    }

    void refuseOutdated(AgentIdentity agent) {
        if (context.state().initialized()) {
            registration.refuseOutdated(agent);
        }
    }

    /** Processes the optional sections of a heartbeat. */
    void onSections(Heartbeat heartbeat, Optional<Heartbeat> previous) {
        heartbeat
                .note()
                .ifPresent(note -> leases.heard(note, !heartbeat.note().equals(previous.flatMap(Heartbeat::note))));
        heartbeat.outside().ifPresent(registration::heard);
        if (!heartbeat.condition().equals(previous.flatMap(Heartbeat::condition))) {
            quiet.stir();
        }
    }

    /**
     * Processes the node report of a heartbeat.
     *
     * @param news whether the report differs from the previous one. An unchanged report triggers a check of its shard
     *     only if a promotion may be waiting there; otherwise the next tick checks the shard
     */
    void heard(AgentReport report, FailureDetector.Hearing hearing, boolean news) {
        if (!context.state().initialized()) {
            return;
        }
        if (hearing != FailureDetector.Hearing.ACCEPTED) {
            registration.refused(report, hearing);
            return;
        }
        registration.heard(report);
        formation.heard(news);
        nodeOf(report)
                .flatMap(node -> context.state().map().shardOf(node))
                .filter(shard -> news || !isAtRest(shard))
                .ifPresent(this::attendTo);
    }

    private boolean isAtRest(Shard shard) {
        return shard.state() == ShardState.ACTIVE && !isUndecided(shard);
    }

    /**
     * Returns whether an atomic slot migration from or to the shard is running, and the servers have not yet reported
     * which of them owns the slots.
     */
    private boolean isUndecided(Shard shard) {
        Operations known = context.state().operations();
        return known.hasLive() && known.undecided().contains(shard.id());
    }

    /**
     * Returns the node that a report describes. Falls back to the agent's registered node if the node has not answered
     * this agent process yet.
     */
    private Optional<NodeId> nodeOf(AgentReport report) {
        return report.view()
                .map(NodeView::id)
                .or(() -> context.state().nodeOfAgent(report.identity().name()).map(Node::id));
    }

    private void attendTo(Shard shard) {
        context.watchLinks(shard);
        promotions.attendTo(shard);
        failovers.attendTo(shard);
        if (context.inCharge()) {
            strictWrites.attendTo(shard);
            writeRelief.attendTo(shard);
            drains.attendTo(shard);
            joins.attendTo(shard);
            lostShards.attendTo(shard);
        }
        reconciler.attendTo(shard);
        watchedRepairs.attendTo(shard);
        formation.attendTo(shard);
        if (isUndecided(shard)) {
            // An election may be waiting for the end of an atomic slot migration.
            migrations.attend();
        }
    }

    /**
     * Passes an applied record to all components.
     *
     * @param before the state before the record
     */
    void applied(SlotMapRecord record, ApplyOutcome outcome, ClusterState before) {
        if (!(record instanceof LeaderPresent)) {
            quiet.stir();
        }
        promotions.applied(record, outcome);
        failovers.applied(record, before);
        context.applied(record, outcome);
        migrations.attend();
        attendToDecided(before);
        warmth.applied(record);
        drills.applied(record);
        leases.applied(record);
        adoption.applied(record);
        pauses.applied(record);
        formation.applied();
        if (record instanceof ReplicasRequired required) {
            // Reconcile at once: the primary may reject writes until it receives the new setting.
            context.state().map().shard(required.shard()).ifPresent(this::attendTo);
        }
    }

    /**
     * Reconciles the shards whose atomic slot migration has just been decided. Their elections had to wait for that.
     */
    private void attendToDecided(ClusterState before) {
        Set<String> undecided = before.operations().undecided();
        undecided.removeAll(context.state().operations().undecided());
        undecided.forEach(shard -> context.state().map().shard(shard).ifPresent(this::attendTo));
    }

    void proposalFailed(SlotMapRecord record, String why) {
        context.proposalFailed(record, why);
        promotions.proposalFailed(record, why);
        drills.proposalFailed(record, why);
    }

    void requested(long id, Request<?> request) {
        quiet.stir();
        if (request instanceof PromotionRequest promotion) {
            promotions.requested(promotion, result -> context.emit(new Effect.Answer(id, result)));
        } else if (request instanceof OperationRequest operation) {
            operations.requested(id, operation);
        } else if (request instanceof MaintenanceRequest.Declare declare) {
            declarations.requested(id, declare);
        } else if (request instanceof MaintenanceRequest maintenance) {
            maintenanceRequests.requested(id, maintenance);
        } else if (request instanceof DrillRequest drill) {
            drills.requested(id, drill);
        } else if (request instanceof CustodyRequest wish) {
            adoption.requested(id, wish);
        }
    }

    /** Handles a round in which a quorum has confirmed the leadership. */
    void confirmed(long round) {
        leases.confirmed(round);
        promotions.leadershipConfirmed();
    }

    void doubted(long round) {
        leases.doubted(round);
    }

    Optional<LiveProgress> progress() {
        return operationWatch.progress();
    }

    ClusterOverview overview() {
        return overviews.overview();
    }
}
