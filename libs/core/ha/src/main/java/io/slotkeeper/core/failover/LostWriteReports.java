package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the agents of a shard's replicas where its stream has forked, and records what a former primary has lost. The agents know which
 * of them had the primary, so a new leader simply asks all of them again.
 */
public final class LostWriteReports {
    private static final long TIMEOUT_MILLIS = 5000;
    private static final long RETRY_MILLIS = 300;

    private final LoopContext context;
    private final ShardDrivers drivers;
    private final RejoinDelay rejoinDelay;
    private final Map<NodeId, Inquiry> inquiries = new HashMap<>();

    /** The question to one agent process about one primary's stream. */
    private static final class Inquiry {
        final List<String> subject;
        OptionalLong repliedNanos = OptionalLong.empty();
        boolean open;
        boolean settled;

        Inquiry(List<String> subject) {
            this.subject = subject;
        }
    }

    public LostWriteReports(LoopContext context) {
        this.context = context;
        this.drivers = new ShardDrivers(context);
        this.rejoinDelay = new RejoinDelay(context);
    }

    /** Notes the former primary of a failover, from the state before the record. It may restart before the next tick. */
    public void onApplied(SlotMapRecord record, ClusterState before) {
        if (record instanceof PrimaryActivated activated && before.isFailover(activated.shard(), activated.epoch())) {
            before.map().shard(activated.shard()).ifPresent(rejoinDelay::onFailover);
            context.state()
                    .map()
                    .shard(activated.shard())
                    .filter(context::isManaging)
                    .ifPresent(this::reconcile);
        }
    }

    /** Checks a managed shard after any change, because its former primary may return within milliseconds. */
    public void reconcile(Shard shard) {
        rejoinDelay.reconcile(shard);
    }

    /** Checks a managed shard. Call it on the tick, which keeps it out of the failover's path. */
    public void tick(Shard shard) {
        ShardView view = context.view(shard);
        ObservedNode primary = view.primary();
        if (shard.state() != ShardState.ACTIVE
                || !primary.isUpAs(NodeRole.PRIMARY)
                || primary.data().isEmpty()) {
            return;
        }
        ReportedNodeState state = primary.reportedState().orElseThrow();
        if (state.fenced() || !primary.data().orElseThrow().isAbout(state)) {
            return;
        }
        for (ObservedNode replica : view.replicas()) {
            if (replica.agentAlive() && RejoinDelay.savesLostWrites(replica)) {
                List<String> subject =
                        List.of(replica.report().orElseThrow().identity().instance(), state.replicationId());
                Inquiry inquiry = inquiries.compute(
                        replica.id(),
                        (id, known) -> known != null && known.subject.equals(subject) ? known : new Inquiry(subject));
                if (isDue(inquiry, replica)) {
                    ask(
                            shard,
                            replica.node(),
                            inquiry,
                            command(shard, state, primary.data().orElseThrow()));
                }
            }
        }
    }

    /** A crashed node is asked once, so that its agent knows the fork when the node returns. */
    private boolean isDue(Inquiry inquiry, ObservedNode replica) {
        return !inquiry.open
                && !inquiry.settled
                && (inquiry.repliedNanos.isEmpty()
                        || (replica.isUp()
                                && context.now().millisSince(inquiry.repliedNanos.getAsLong()) >= RETRY_MILLIS));
    }

    private AgentCommand command(Shard shard, ReportedNodeState primary, DataReport data) {
        return new AgentCommand.SettleLostWrites(
                new LostWrites.Successor(
                        shard.id(),
                        primary.replicationId(),
                        data.startOffset(),
                        drivers.of(shard).ownershipEpoch(primary)),
                data.previousReplicationId(),
                data.history().map(ReplicationHistory::text).orElse(""));
    }

    private void ask(Shard shard, Node node, Inquiry inquiry, AgentCommand command) {
        inquiry.open = true;
        context.ask(node, command, TIMEOUT_MILLIS, outcome -> {
            inquiry.open = false;
            inquiry.repliedNanos = OptionalLong.of(context.now().nanos());
            inquiry.settled = outcome.done() && !outcome.stats().containsKey(AgentCommand.SettleLostWrites.PENDING);
            if (inquiry.settled) {
                rejoinDelay.onSettled(shard, node);
            }
            if (inquiry.settled && !outcome.text().isEmpty()) {
                report(shard, node, outcome);
            }
        });
    }

    private void report(Shard shard, Node node, CommandOutcome outcome) {
        long writes = outcome.stats().getOrDefault(AgentCommand.SettleLostWrites.WRITES, -1L);
        String text = "Former primary " + node.label() + ": " + outcome.text();
        if (writes > 0) {
            context.recordEvent(Level.WARNING, shard.id(), "LOST_WRITES_SAVED", text);
        } else {
            context.recordEvent(Level.INFO, shard.id(), writes == 0 ? "NO_WRITES_LOST" : "LOST_WRITES_UNKNOWN", text);
        }
    }

    public void onRequest(long id, MaintenanceRequest.ListLostWrites request) {
        String lines = context.lostWrites().keySet().stream()
                .filter(saved ->
                        request.shard().isEmpty() || saved.successor().shard().equals(request.shard()))
                .map(LostWrites::toText)
                .collect(Collectors.joining("\n"));
        context.emit(new Effect.Answer(id, new MaintenanceResult.Done("", Optional.empty(), 0, lines)));
    }

    /** Passes a request to the agent that has the record, and answers with its reply. */
    public void onRequest(long id, MaintenanceRequest.AccessLostWrites request) {
        Optional<Node> holder = context.lostWrites().entrySet().stream()
                .filter(entry -> entry.getKey().id().equals(request.id()))
                .map(Map.Entry::getValue)
                .findFirst();
        if (holder.isEmpty()) {
            context.refuse(
                    id,
                    RefusalCode.UNKNOWN_RECORD,
                    "no agent reports lost writes with that ID; see `slotkeeper lost-writes list`");
            return;
        }
        AgentCommand command = new AgentCommand.AccessLostWrites(request.id(), request.action(), request.offset());
        context.ask(holder.get(), command, TIMEOUT_MILLIS, outcome -> {
            if (outcome.done()) {
                context.emit(
                        new Effect.Answer(id, new MaintenanceResult.Done("", Optional.empty(), 0, outcome.text())));
            } else {
                context.refuse(
                        id,
                        RefusalCode.WRONG_STATE,
                        "agent " + holder.get().agent() + " has the record, but " + outcome.text());
            }
        });
    }

    /**
     * Has the successor in a cluster delay its full syncs until the former primary has saved its lost writes; see {@link
     * AgentCommand.DelaySyncs}. A new leader ends the delay, because it does not know the former primary.
     */
    private static final class RejoinDelay {
        private static final long TIMEOUT_MILLIS = 2000;

        private final LoopContext context;
        private final Map<String, NodeId> formerPrimaries = new HashMap<>();

        /** The shards whose primary has been told to delay. It may have declined. */
        private final Set<String> requested = new HashSet<>();

        private final Set<String> pending = new HashSet<>();

        RejoinDelay(LoopContext context) {
            this.context = context;
        }

        /** Notes the primary that the shard had before a failover. */
        void onFailover(Shard before) {
            if (!before.isStandalone() && savesLostWrites(context.observed(before.primary()))) {
                formerPrimaries.put(before.id(), before.primary().id());
                requested.remove(before.id());
            }
        }

        void onSettled(Shard shard, Node node) {
            formerPrimaries.remove(shard.id(), node.id());
        }

        void reconcile(Shard shard) {
            ObservedNode primary = context.view(shard).primary();
            Optional<ReportedNodeState> open = primary.reportedState()
                    .filter(state -> primary.isUpAs(NodeRole.PRIMARY) && state.syncGuard() == SyncGuard.OPEN);
            if (shard.isStandalone() || open.isEmpty() || pending.contains(shard.id())) {
                return;
            }
            boolean wanted = formerPrimaries.containsKey(shard.id())
                    && shard.replica(formerPrimaries.get(shard.id())).isPresent();
            boolean delayed = open.get().config().syncDelaySeconds() == AgentCommand.DelaySyncs.SECONDS;
            if (wanted != delayed && savesLostWrites(primary) && (!wanted || requested.add(shard.id()))) {
                pending.add(shard.id());
                context.ask(
                        primary.node(),
                        new AgentCommand.DelaySyncs(wanted),
                        TIMEOUT_MILLIS,
                        outcome -> pending.remove(shard.id()));
            }
        }

        static boolean savesLostWrites(ObservedNode node) {
            return node.condition().filter(NodeCondition::savesLostWrites).isPresent();
        }
    }
}
