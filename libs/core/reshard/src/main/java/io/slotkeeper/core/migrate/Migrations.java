package io.slotkeeper.core.migrate;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.membership.LastCopyCheck;
import io.slotkeeper.core.observation.ClaimTable;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects the {@link Migrator} to the control loop. */
public final class Migrations implements MigrationPort {
    private final LoopContext context;
    private final Leases leases;
    private final Map<Long, MembershipOutcome> outcomes = new HashMap<>();
    private final Migrator migrator;

    public Migrations(LoopContext context, Leases leases) {
        this.context = context;
        this.leases = leases;

        this.migrator = new Migrator(this, context.options().migration());
        context.setActiveMigrations(migrator);
    }

    public void reconcile() {
        if (context.state().initialized()) {
            List<Operation> started = context.state().firstOperations().stream()
                    .filter(operation -> operation.state() != OperationState.QUEUED)
                    .toList();
            outcomes.keySet().retainAll(started.stream().map(Operation::id).toList());
            started.forEach(
                    operation -> outcomes.computeIfAbsent(operation.id(), id -> new MembershipOutcome(context, this))
                            .observe(operation));
            migrator.reconcile();
        }
    }

    public Migrator migrator() {
        return migrator;
    }

    @Override
    public ClusterState state() {
        return context.state();
    }

    @Override
    public Moment now() {
        return context.now();
    }

    @Override
    public boolean servesAsPrimary(Node node) {
        return context.observed(node).isUpAs(NodeRole.PRIMARY);
    }

    @Override
    public SlotSet ownedSlots(Node node) {
        return context.observed(node)
                .reportedState()
                .map(ReportedNodeState::slots)
                .orElse(SlotSet.empty());
    }

    @Override
    public boolean mayTrimAtTakeover(Node node) {
        return context.heartbeats().hasCapability(node, Capability.MAY_HIDE_KEYS);
    }

    @Override
    public String runId(Node node) {
        return context.observed(node).runId();
    }

    @Override
    public Optional<DataReport> data(Node node) {
        return context.observed(node).data();
    }

    @Override
    public long configEpoch(Node node) {
        return ClaimTable.epochOf(context.observed(node));
    }

    @Override
    public List<OpenSlotGroup> openSlots(Node node) {
        return context.observed(node)
                .reportedState()
                .map(nodeState -> nodeState.anomalies().openSlots())
                .orElse(List.of());
    }

    @Override
    public boolean hasReplicaKeepingUp(Node node) {
        return context.observed(node)
                .reports(nodeState -> nodeState.replicaRequirement().goodReplicas() > 0);
    }

    @Override
    public boolean isCache(String shard) {
        return context.options().policies().disposableData().includes(shard);
    }

    @Override
    public boolean hasLeftoverKeys(Shard shard) {
        return !context.leftoverKeysAt(shard.id()).isEmpty();
    }

    @Override
    public boolean confirmsWrites() {
        return context.options().policies().writeSafety() == WriteSafety.CONFIRMED;
    }

    @Override
    public long offset(Node node) {
        return context.observed(node).offset();
    }

    @Override
    public boolean hasReached(Node replica, Node primary, long offset) {
        Optional<String> stream = context.observed(primary).reportedState().map(ReportedNodeState::replicationId);
        return context.observed(replica)
                .reportedState()
                .filter(state -> state.synced() && state.offset() >= offset)
                .filter(state -> stream.equals(Optional.of(state.replicationId())))
                .isPresent();
    }

    @Override
    public Endpoint importEndpoint(Node node) {
        Endpoint direct = Endpoint.of(node);
        return context.sessionOf(node)
                .map(session -> session.report().guardStatus())
                .filter(guardStatus -> guardStatus.importPort() > 0)
                .map(guardStatus ->
                        new Endpoint(node.id(), guardStatus.host(), guardStatus.importPort(), node.busPort()))
                .orElse(direct);
    }

    @Override
    public Optional<String> ownerChangeObstacle(SlotMove move, Shard from, Shard to) {
        return new OwnerChangeCheck(context).obstacle(move, from, to);
    }

    @Override
    public boolean wasStartedManually(SlotMove move) {
        return context.manualMigrationsTo(move.to()).intersects(move.slots());
    }

    @Override
    public boolean isUnverified(Shard shard) {
        return context.observed(shard.primary()).reports(ReportedNodeState::isUnverified);
    }

    @Override
    public boolean isUp(Node node) {
        return context.observed(node).isUp();
    }

    @Override
    public boolean follows(Node replica, Node primary) {
        return context.observed(replica).isUp() && context.observed(replica).follows(primary.id());
    }

    @Override
    public boolean isBusy(Node node) {
        ObservedNode observed = context.observed(node);
        return observed.agentAlive()
                && observed.report()
                        .map(AgentReport::process)
                        .filter(state -> state == ProcessState.BUSY || state == ProcessState.SILENT)
                        .isPresent();
    }

    @Override
    public boolean isDown(Node node) {
        return context.observed(node).isDown();
    }

    @Override
    public boolean isChangingPrimary(String shard) {
        return context.state().election(shard).isPresent()
                || context.isProposing(ProposalSubject.shard(shard))
                || !context.state().isShardIn(shard, ShardState.ACTIVE);
    }

    /**
     * Sends the command with a deadline, and only to an agent that has seen this term. A deposed leader's command must
     * not change the owner of a slot that has moved on since.
     */
    @Override
    public void sendCommand(
            Node node, String shard, OutboundCommand command, long timeoutMillis, Consumer<CommandOutcome> callback) {
        if (!leases.maySendCommand(node)) {
            callback.accept(CommandOutcome.notSent("its agent has just started"));
            return;
        }
        Optional<Shard> owner = context.state().map().shard(shard);
        long epoch = owner.map(context.state()::nextElectionEpoch).orElse(0L);
        long deadline = context.onAgentClock(node, context.now().nanosAfter(timeoutMillis));
        context.send(node, owner.map(Shard::id).orElse(""), epoch, command, deadline, timeoutMillis, outcome -> {
            callback.accept(outcome);
            reconcile();
        });
    }

    @Override
    public boolean propose(SlotMapRecord record) {
        return context.propose(record);
    }

    @Override
    public boolean isProposing(long operation, int batch) {
        return context.isProposing(ProposalSubject.batch(operation, batch));
    }

    @Override
    public Optional<OperationStatus> outcome(Operation operation) {
        return outcomes.get(operation.id()).outcome(operation);
    }

    @Override
    public Optional<String> joinFailure(Operation operation) {
        return outcomes.get(operation.id()).joinFailure(operation);
    }

    @Override
    public Optional<String> lastCopyRisk(List<Node> leaving) {
        return LastCopyCheck.refusalFor(context, leaving);
    }

    @Override
    public void warn(String shard, String code, String text) {
        context.recordEvent(Effect.ReportEvent.Level.WARNING, shard, code, text);
    }

    @Override
    public void wakeUp(long afterMillis) {
        context.emit(new Effect.WakeUp(afterMillis));
    }
}
