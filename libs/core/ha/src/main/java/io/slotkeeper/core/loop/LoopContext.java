package io.slotkeeper.core.loop;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.ForgetBlacklist;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.GenerationStarted;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.safety.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The context that all components of the control loop share. It adds actions to the {@link ClusterModel}: sending
 * commands to agents, proposing records for the Raft log, and answering requests. An instance lives for one leadership,
 * or for the time between two leaderships.
 */
public final class LoopContext extends ClusterModel {
    private final Map<Long, Consumer<CommandOutcome>> pendingCommands = new HashMap<>();
    private final Set<String> pendingProposals = new HashSet<>();
    private final PendingRequests requests = new PendingRequests();

    private final FeatureGate features = new FeatureGate(this);
    private List<Effect> effects = new ArrayList<>();
    private long nextNumber = 1;

    private long lagMillis;
    private long laggedNanos;

    public LoopContext(ControlOptions options) {
        super(options);
    }

    private LoopContext(LoopContext previous, boolean leader, long term) {
        super(previous, leader, term);
        this.effects = previous.effects;
        this.nextNumber = previous.nextNumber;
        this.lagMillis = previous.lagMillis;
        this.laggedNanos = previous.laggedNanos;
    }

    /**
     * Returns the context for a new role, when this coordinator gains or loses the leadership. The replicated state,
     * the agents' heartbeats and the current time carry over. Everything else is dropped, including pending commands
     * and proposals. Pending requests are answered with {@code OUTCOME_UNKNOWN}.
     */
    public LoopContext next(boolean leads, long newTerm) {
        requests.abandonAll().forEach(this::emit);
        return new LoopContext(this, leads, newTerm);
    }

    /**
     * Records a delay of the event loop. After a delay, missing heartbeats prove nothing until the loop has had time to
     * receive them.
     */
    public void onLoopLag(long millis) {
        if (millis >= lagMillis() || millis > options().failover().maxLeaderLagMillis()) {
            lagMillis = millis;
            laggedNanos = now().nanos();
        }
    }

    /** Returns the longest delay of the event loop within the last silence timeout, in milliseconds. */
    public long lagMillis() {
        return now().millisSince(laggedNanos) <= options().detection().silenceAfterMillis() ? lagMillis : 0;
    }

    public FeatureGate features() {
        return features;
    }

    /** Returns whether all coordinators are known to be able to read records of this type. */
    public boolean isReadable(RecordType type) {
        return features.isReadable(type);
    }

    public void emit(Effect effect) {
        if (effect instanceof Effect.Answer answer) {
            requests.onAnswered(answer.requestId());
        }
        effects.add(effect);
    }

    public List<Effect> takeEffects() {
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }

    /**
     * Proposes a record, and returns whether it did. Nothing is proposed if this coordinator is not the leader, if a
     * record with the same subject is still pending, or if some coordinator cannot read the record.
     */
    public boolean propose(SlotMapRecord record) {
        if (!isReadable(record.type())) {
            features.onWithheld(record.type());
            return false;
        }
        if (!leader() || !pendingProposals.add(record.subject())) {
            return false;
        }
        emit(new Effect.Propose(record));
        return true;
    }

    public boolean isProposing(String subject) {
        return pendingProposals.contains(subject);
    }

    public void onProposalEnded(SlotMapRecord record) {
        pendingProposals.remove(record.subject());
    }

    public void onProposalFailed(SlotMapRecord record, String reason) {
        onProposalEnded(record);
        requests.onProposalFailed(record, reason).forEach(this::emit);
    }

    /**
     * Proposes a new coordinator generation. After the commit, this group's commands carry a higher fencing token than
     * any that agents have seen.
     */
    public void beginGeneration() {
        propose(new GenerationStarted(nextGeneration()));
    }

    /** Logs an event and proposes it for the history. */
    public void recordEvent(Effect.ReportEvent.Level level, String shard, String code, String text) {
        emit(new Effect.ReportEvent(level, shard, code, text));
        propose(new DecisionRecorded(shard, code, text, now().epochMillis()));
    }

    /** Registers a request that is waiting for its answer. */
    public void onRequest(long requestId) {
        requests.onRequest(requestId);
    }

    /** Refuses a request. The text should state the problem, the rule and the remedy. */
    public void refuse(long requestId, RefusalCode code, String text) {
        emit(PendingRequests.refusal(requestId, code, text));
    }

    /**
     * Proposes a record on behalf of a request. If the outcome of the proposal is unknown, the request is answered
     * automatically.
     *
     * @param callback receives the outcome when the record is applied, and must answer the request
     */
    public void proposeFor(long requestId, SlotMapRecord record, Consumer<ApplyOutcome> callback) {
        if (propose(record)) {
            requests.await(requestId, record.subject(), callback);
        } else {
            emit(new Effect.Answer(requestId, whyNotProposed(record)));
        }
    }

    /** Returns the refusal for a request whose record {@link #propose} has declined. */
    public Result.Refused whyNotProposed(SlotMapRecord record) {
        return isReadable(record.type())
                ? new Result.Refused(
                        RefusalCode.OPERATION_IN_PROGRESS, "a conflicting change is being committed; try again")
                : new Result.Refused(RefusalCode.WRONG_STATE, FeatureGate.REMEDY);
    }

    /**
     * Continues the request that is waiting for an applied record, if there is one. The state already includes the
     * record, which any coordinator may have proposed.
     */
    public void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        requests.onApplied(record, outcome);
    }

    /**
     * Sends a command to a node's agent. The callback runs exactly once, unless the leadership is lost first. A command whose permit
     * is void is not sent, and the agent refuses it if the server restarts on the way.
     *
     * @param notAfterNanos the command's deadline on the agent's clock; see {@link #onAgentClock}
     */
    public void send(
            Node node,
            String shard,
            long epoch,
            OutboundCommand outbound,
            long notAfterNanos,
            long timeoutMillis,
            Consumer<CommandOutcome> callback) {
        Optional<AgentSession> session = sessionOf(node);
        if (session.isEmpty()) {
            callback.accept(CommandOutcome.lost(false));
            return;
        }
        Subject subject = Evidence.subject(state().map(), observed(node));
        Optional<AgentCommand> agentCommand = outbound.commandFor(subject);
        if (agentCommand.isEmpty()) {
            callback.accept(CommandOutcome.voidPermit());
            return;
        }
        long id = nextNumber();
        pendingCommands.put(id, trackSideEffects(node, agentCommand.get(), callback));
        Guard guard = new Guard(
                fencingToken(),
                shard,
                FencingToken.of(shard.isEmpty() ? 0 : state().generation(), epoch),
                notAfterNanos);
        boolean bound = outbound instanceof PermittedCommand
                && heartbeats()
                        .latest(session.get().report().identity())
                        .filter(heartbeat -> heartbeat.level() >= FeatureLevel.V0_5)
                        .isPresent();
        GuardedCommand command = new GuardedCommand(id, guard, bound ? subject.process() : "", agentCommand.get());
        String address = session.get().report().identity().commandAddress();
        emit(new Effect.Send(node.agent(), address, command, timeoutMillis));
    }

    /** Like {@link #send}, for a command that is harmless at any shard epoch and at any time. */
    public void ask(Node node, OutboundCommand command, long timeoutMillis, Consumer<CommandOutcome> callback) {
        send(node, "", 0, command, Long.MAX_VALUE, timeoutMillis, callback);
    }

    /** Wraps the callback to track side effects of the command that node reports do not show. */
    private Consumer<CommandOutcome> trackSideEffects(
            Node node, AgentCommand command, Consumer<CommandOutcome> callback) {
        if (command instanceof AgentCommand.Promote promote) {
            return trackForgottenNodes(
                    node, () -> promote.formerPrimaries().stream().map(FormerPrimary::node), callback);
        }
        if (command instanceof AgentCommand.Forget forget) {
            return trackForgottenNodes(
                    node, () -> knownNodes().filter(id -> !forget.members().contains(id)), callback);
        }
        return command instanceof AgentCommand.BumpEpoch ? trackEpochBump(node, callback) : callback;
    }

    /**
     * Wraps the callback to update the {@link ForgetBlacklist}.
     *
     * @param forgettable the nodes that count as forgotten if the node knows fewer nodes after the command
     */
    private Consumer<CommandOutcome> trackForgottenNodes(
            Node node, Supplier<Stream<NodeId>> forgettable, Consumer<CommandOutcome> callback) {
        int known = sessionOf(node)
                .flatMap(session -> session.report().nodeState())
                .map(ReportedNodeState::knownNodes)
                .orElse(0);
        return outcome -> {
            outcome.report()
                    .flatMap(AgentReport::nodeState)
                    .filter(nodeState -> nodeState.knownNodes() < known)
                    .ifPresent(nodeState -> forgetBlacklist().onForgotten(nodeState, forgettable.get(), now()));
            callback.accept(outcome);
        };
    }

    /**
     * Returns the nodes that cluster members may know: current members, former members, and spares that have met
     * another node.
     */
    private Stream<NodeId> knownNodes() {
        return Stream.concat(
                state().nodes().values().stream()
                        .filter(node -> state().map().shardOf(node.id()).isPresent()
                                || observed(node).reports(nodeState -> nodeState.knownNodes() > 1))
                        .map(Node::id),
                state().membership().departed());
    }

    /**
     * Wraps the callback to track that the node may have a higher config epoch than it last reported, until its agent
     * replies.
     */
    private Consumer<CommandOutcome> trackEpochBump(Node node, Consumer<CommandOutcome> callback) {
        configEpochs().onBumpSent(node.id());
        return outcome -> {
            if (outcome.kind() != CommandOutcome.Kind.UNKNOWN) {
                configEpochs().onBumpAnswered(node.id());
            }
            callback.accept(outcome);
        };
    }

    /**
     * Converts a time on this coordinator's clock to the clock of a node's agent. The result is never later than the
     * true time, because the agent's report was sent before it was received.
     */
    public long onAgentClock(Node node, long nanos) {
        return sessionOf(node)
                .map(s -> s.report().sentNanos() + (nanos - s.receivedNanos()))
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the deadline for an {@link AgentCommand.AllowSync} that is based on the node's latest report. */
    public long allowSyncDeadline(Node node) {
        return sessionOf(node)
                .map(s -> s.report().sentNanos() + AgentCommand.AllowSync.VALIDITY_NANOS)
                .orElse(Long.MIN_VALUE);
    }

    public void completeCommand(long id, CommandOutcome outcome) {
        Consumer<CommandOutcome> callback = pendingCommands.remove(id);
        if (callback != null) {
            callback.accept(outcome);
        }
    }

    /**
     * Returns a number that this coordinator has not used in any leadership, so that a late reply to an earlier
     * leadership matches nothing.
     */
    public long nextNumber() {
        return nextNumber++;
    }

    /**
     * Tracks the requests that are waiting for an answer from this coordinator, and the records that they wait for. Answers
     * a request with {@code OUTCOME_UNKNOWN} if its proposal fails, or if the leadership ends before the answer.
     */
    private static final class PendingRequests {
        private static final String RETRY_ADVICE = "; check `slotkeeper status` before you repeat the request";

        private final Set<Long> pending = new LinkedHashSet<>();
        private final Map<String, Awaited> awaited = new HashMap<>();

        /** A request whose record is being committed, and the callback to run when the record is applied. */
        private record Awaited(long requestId, Consumer<ApplyOutcome> callback) {}

        void onRequest(long requestId) {
            pending.add(requestId);
        }

        void onAnswered(long requestId) {
            pending.remove(requestId);
        }

        static Effect.Answer refusal(long requestId, RefusalCode code, String text) {
            return new Effect.Answer(requestId, new Result.Refused(code, text));
        }

        void await(long requestId, String subject, Consumer<ApplyOutcome> callback) {
            awaited.put(subject, new Awaited(requestId, callback));
        }

        void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
            Awaited request = awaited.remove(record.subject());
            if (request != null) {
                request.callback.accept(outcome);
            }
        }

        /**
         * Returns the answer for the request that was waiting for a failed proposal, if any. The record may still have been
         * committed.
         */
        List<Effect.Answer> onProposalFailed(SlotMapRecord record, String reason) {
            Awaited request = awaited.remove(record.subject());
            return request == null
                    ? List.of()
                    : List.of(refusal(
                            request.requestId,
                            RefusalCode.OUTCOME_UNKNOWN,
                            "the request may or may not have been committed (" + reason + ")" + RETRY_ADVICE));
        }

        /** Returns the answers for all requests that are still pending when the leadership ends. */
        List<Effect.Answer> abandonAll() {
            return pending.stream()
                    .map(requestId -> refusal(
                            requestId,
                            RefusalCode.OUTCOME_UNKNOWN,
                            "this coordinator lost the leadership; the next leader will complete or roll back any change in progress"
                                    + RETRY_ADVICE))
                    .toList();
        }
    }
}
