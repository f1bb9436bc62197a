package io.slotkeeper.core.control;

import io.slotkeeper.core.adopt.Adoption;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.declare.SuccessorSettings;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.drill.Drills;
import io.slotkeeper.core.failover.Failback;
import io.slotkeeper.core.failover.Failovers;
import io.slotkeeper.core.failover.LostWriteReports;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.failover.SentinelClients;
import io.slotkeeper.core.failover.WriteFailureSwitchover;
import io.slotkeeper.core.group.Groups;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.lease.StrictWrites;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.maintenance.Drains;
import io.slotkeeper.core.maintenance.MaintenanceRequests;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.DownNodes;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.MovedAgents;
import io.slotkeeper.core.membership.Registration;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.migrate.Migrations;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.overview.ClusterWarnings;
import io.slotkeeper.core.overview.OperationProgressTracker;
import io.slotkeeper.core.overview.OverviewBuilder;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataSetChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasRequired;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.repair.LostShards;
import io.slotkeeper.core.repair.ObservedRepairs;
import io.slotkeeper.core.repair.Reconciler;
import io.slotkeeper.core.repair.RepairDispatcher;
import io.slotkeeper.core.repair.SlotRepairs;
import io.slotkeeper.core.repair.SupersededSite;
import io.slotkeeper.core.replication.DataBoundsKeeper;
import io.slotkeeper.core.replication.DataSets;
import io.slotkeeper.core.replication.InSyncSets;
import io.slotkeeper.core.replication.Standbys;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.reshard.OperationRequests;
import io.slotkeeper.core.reshard.SparePolicyRunner;
import java.util.Optional;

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
    private final MovedAgents movedAgents;
    private final RetiredNodes retiredNodes;
    private final DownNodes downNodes;
    private final SentinelClients sentinelClients;
    private final Leases leases;
    private final InSyncSets inSyncSets;
    private final StrictWrites strictWrites;
    private final DataBoundsKeeper dataBounds;
    private final Standbys standbys;
    private final Failback failback;
    private final WriteFailureSwitchover writeFailures;
    private final Promotions promotions;
    private final Failovers failovers;
    private final Reconciler reconciler;
    private final ObservedRepairs observedRepairs;
    private final LostShards lostShards;
    private final SupersededSite supersededSite;
    private final SlotRepairs slotRepairs;
    private final Migrations migrations;
    private final OperationRequests operations;
    private final SparePolicyRunner spares;
    private final Pauses pauses;
    private final Drains drains;
    private final Adoption adoption;
    private final Groups groups;
    private final OperationProgressTracker progressTracker;
    private final ClusterWarnings clusterWarnings;
    private final Declarations declarations;
    private final SuccessorSettings successors;
    private final OverviewBuilder overviews;
    private final Drills drills;
    private final LostWriteReports lostWrites;
    private final IdleDetector idleDetector;
    private final LeaderWarmUp warmUp;
    private final QuietAgents quietAgents;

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
        leases = new Leases(context);
        movedAgents = new MovedAgents(context, leases, registration);
        retiredNodes = new RetiredNodes(context, leases);
        downNodes = new DownNodes(context);
        sentinelClients = new SentinelClients(context);
        promotions = new Promotions(context, leases);
        failovers = new Failovers(context, promotions, leases);
        inSyncSets = new InSyncSets(context);
        strictWrites = new StrictWrites(context);
        dataBounds = new DataBoundsKeeper(context);
        standbys = new Standbys(context);
        failback = new Failback(context, promotions);
        writeFailures = new WriteFailureSwitchover(context, promotions);
        RepairDispatcher dispatcher = new RepairDispatcher(context);
        reconciler = new Reconciler(context, leases, dispatcher);
        observedRepairs = new ObservedRepairs(context);
        lostShards = new LostShards(context, leases, dispatcher);
        supersededSite = new SupersededSite(context);
        slotRepairs = new SlotRepairs(context, leases, dispatcher);
        migrations = new Migrations(context, leases);
        operations = new OperationRequests(context, new PlanEstimator(migrations));
        spares = new SparePolicyRunner(context);
        pauses = new Pauses(context);
        drains = new Drains(context);
        declarations = new Declarations(context);
        successors = new SuccessorSettings(context);
        adoption = new Adoption(context, declarations);
        groups = new Groups(context, declarations);
        progressTracker = new OperationProgressTracker(context, Optional.of(migrations.migrator()));
        clusterWarnings = new ClusterWarnings(context);
        overviews = new OverviewBuilder(context, pauses, progressTracker, clusterWarnings);
        drills = new Drills(context, promotions, overviews);
        lostWrites = new LostWriteReports(context);
        idleDetector = new IdleDetector(context);
        quietAgents = new QuietAgents(context);
        warmUp = new LeaderWarmUp(context, idleDetector);
    }

    /** Initialises an empty Raft log, or resumes the work of the previous leader. */
    void begin() {
        leases.tick();
        pauses.begin();
        if (!context.state().initialized()) {
            initialize();
            return;
        }
        context.propose(new LeaderNoOp(context.term()));
        registration.compareSettings();
        promotions.resumeAll();
        // Check all shards now: a primary may have failed together with the previous leader.
        context.state().map().shards().forEach(this::reconcile);
    }

    /** Proposes the first record of the Raft log. Called again on each tick until the record is committed. */
    private void initialize() {
        context.propose(new ClusterInitialized(
                freshClusterId, context.options().desiredSize(), context.now().epochMillis()));
    }

    void tick() {
        progressTracker.tick();
        if (!context.state().initialized()) {
            initialize();
            return;
        }
        Optional<IdleDetector.Check> check = idleDetector.pollCheck();
        check.ifPresent(this::reconcileCluster);
        warmUp.tick();
        if (check.isPresent()) {
            leases.tick();
        } else {
            leases.tickWhenIdle();
        }
    }

    private void reconcileCluster(IdleDetector.Check check) {
        boolean standalone = context.state().map().isStandalone();
        formation.planIfEnoughNodes();
        if (check.beginsRound()) {
            groups.tick();
        }
        if (!standalone) {
            context.findForgottenOwners();
        }
        check.shards().forEach(this::reconcile);
        migrations.reconcile();
        operations.tick();
        clusterWarnings.tick();
        declarations.tick();
        if (!standalone) {
            adoption.tick();
        }
        downNodes.tick(check.shards());
        pauses.tick();
        if (context.isManaging()) {
            manageNodes(standalone, check);
        }
    }

    private void manageNodes(boolean standalone, IdleDetector.Check check) {
        // This also runs during a maintenance pause, because the operator has requested the removal of these nodes.
        retiredNodes.tick();
        if (!standalone) {
            slotRepairs.tick(check.shards(), check.beginsRound());
        }
        sentinelClients.tick();
        check.shards().stream().filter(context::isManaging).forEach(shard -> {
            adoption.recordReplacedSettings(shard);
            successors.reconcile(shard);
            lostWrites.tick(shard);
        });
        if (!context.state().maintenance().isPaused(Maintenance.CLUSTER)) {
            spares.tick();
        }
    }

    /** Records activity, which ends the idle state. */
    void markDirty() {
        idleDetector.markDirty();
    }

    void onNodeChanged(AgentReport report) {
        idleDetector.onNodeChanged(report);
    }

    void onAgentMoved(Node node, Heartbeat heartbeat) {
        movedAgents.onHeartbeat(node, heartbeat);
    }

    void refuseOutdated(AgentIdentity agent) {
        if (context.state().initialized()) {
            registration.refuseOutdated(agent);
        }
    }

    /** Processes the optional sections of a heartbeat. */
    void onSections(Heartbeat heartbeat, Optional<Heartbeat> previous) {
        boolean timerChanged = leases.onHeartbeat(heartbeat, previous);
        heartbeat.externalAddress().ifPresent(registration::onReport);
        if (!heartbeat.condition().equals(previous.flatMap(Heartbeat::condition))) {
            idleDetector.onNodeChanged(heartbeat.report());
        }
        if (timerChanged) {
            context.shardOf(heartbeat.report()).ifPresent(shard -> {
                quietAgents.reconcile(shard);
                failovers.reconcile(shard);
            });
        }
    }

    /**
     * Processes the node report of a heartbeat.
     *
     * @param changed whether the report differs from the previous one. An unchanged report triggers a check of its shard
     *     only if a promotion may be waiting there; otherwise the next tick checks the shard
     */
    void onReport(AgentReport report, FailureDetector.Verdict verdict, boolean changed) {
        if (!context.state().initialized()) {
            return;
        }
        if (verdict != FailureDetector.Verdict.ACCEPTED) {
            registration.onReportRejected(report, verdict);
            return;
        }
        registration.onReport(report);
        formation.onReport(changed);
        context.shardOf(report).filter(_ -> changed).ifPresent(quietAgents::refresh);
        context.shardOf(report)
                .filter(shard -> changed || shard.state() != ShardState.ACTIVE)
                .ifPresent(this::reconcile);
    }

    private void reconcile(Shard shard) {
        context.watchLinks(shard);
        quietAgents.reconcile(shard);
        supersededSite.reconcile(shard);
        promotions.reconcile(shard);
        failovers.reconcile(shard);
        reconcileReplication(shard);
        leases.reconcile(shard);
        if (context.isManaging(shard)) {
            failback.reconcile(shard);
            writeFailures.reconcile(shard);
            drains.reconcile(shard);
            lostShards.reconcile(shard);
            lostWrites.reconcile(shard);
        }
        reconciler.reconcile(shard);
        observedRepairs.reconcile(shard);
        formation.reconcile(shard);
    }

    /** Commits the identity of a shard's data, and which replicas its writes and its failovers rely on. */
    private void reconcileReplication(Shard shard) {
        inSyncSets.reconcile(shard);
        if (context.isManaging(shard)) {
            new DataSets(context).reconcile(shard);
            dataBounds.reconcile(shard);
            strictWrites.reconcile(shard);
            standbys.reconcile(shard);
        }
    }

    /**
     * Passes an applied record to all components.
     *
     * @param before the state before the record
     */
    void onApplied(SlotMapRecord record, ApplyOutcome outcome, ClusterState before) {
        idleDetector.onApplied(record, outcome);
        inSyncSets.onApplied(record);
        promotions.onApplied(record, outcome);
        failovers.onApplied(record, before);
        lostWrites.onApplied(record, before);
        context.onApplied(record, outcome);
        migrations.reconcile();
        warmUp.onApplied(record);
        drills.onApplied(record);
        leases.onApplied(record, outcome);
        adoption.onApplied(record);
        pauses.onApplied(record);
        formation.onApplied(record, before);
        if (record instanceof ReplicasRequired required) {
            // Reconcile at once: the primary may reject writes until it receives the new setting.
            context.state().map().shard(required.shard()).ifPresent(this::reconcile);
        } else if (record instanceof DataSetChanged changed
                && outcome.rejection().isEmpty()) {
            context.state().map().shard(changed.shard()).ifPresent(this::reconcile);
        } else if (record instanceof PrimaryActivated activated) {
            // No gossip tells the other nodes of a group about their new primary.
            context.state()
                    .map()
                    .shard(activated.shard())
                    .filter(Shard::isStandalone)
                    .ifPresent(this::reconcile);
        }
    }

    void onProposalFailed(SlotMapRecord record, String reason) {
        context.onProposalFailed(record, reason);
        promotions.onProposalFailed(record, reason);
        drills.onProposalFailed(record, reason);
    }

    void onRequest(long id, Request<?> request) {
        idleDetector.markDirty();
        Responder responder = new Responder(context, id);
        successors.refreshBefore(request, () -> responder.attempt(() -> dispatch(responder, request)));
    }

    private void dispatch(Responder responder, Request<?> request) {
        long id = responder.requestId();
        switch (request) {
            case PromotionRequest promotion -> promotions.onRequest(promotion, responder::answer);
            case OperationRequest operation -> operations.onRequest(responder, operation);
            case MaintenanceRequest.Declare declare -> declarations.onRequest(responder, declare);
            case MaintenanceRequest.SentinelLookup lookup -> sentinelClients.onLookup(id, lookup.node());
            case MaintenanceRequest.AccessLostWrites access -> lostWrites.onRequest(id, access);
            case MaintenanceRequest.ListLostWrites list -> lostWrites.onRequest(id, list);
            case MaintenanceRequest maintenance ->
                new MaintenanceRequests(context, promotions, lostShards, responder).onRequest(maintenance);
            case DrillRequest drill -> drills.onRequest(responder, drill);
            case ManagementRequest change when groups.handles(change) -> groups.onRequest(responder, change);
            case ManagementRequest change -> adoption.onRequest(responder, change);
        }
    }

    /** Handles a round in which a quorum has confirmed the leadership. */
    void onLeadershipConfirmed(long round) {
        leases.onConfirmed(round);
        promotions.onLeadershipConfirmed();
    }

    void onLeadershipUnconfirmed(long round) {
        leases.onUnconfirmed(round);
    }

    OverviewBuilder overviews() {
        return overviews;
    }
}
