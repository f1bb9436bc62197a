package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.DecisionNoted;
import io.slotkeeper.core.record.EraBegun;
import io.slotkeeper.core.record.RecordType;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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
    private final Map<Long, Consumer<CommandOutcome>> openCommands = new HashMap<>();
    private final Set<String> openProposals = new HashSet<>();
    private final OpenRequests requests = new OpenRequests();
    private List<Effect> effects = new ArrayList<>();
    private long nextNumber = 1;

    private Optional<MovesUnderWay> moves = Optional.empty();
    private List<SlotMove> outdatedCopies = List.of();
    private Map<String, SlotSet> openedByHand = Map.of();
    /** The highest feature level that all coordinators support. Records of a higher level are not proposed. */
    private int readableLevel;

    private long lagMillis;
    private long laggedNanos;

    public LoopContext(ControlOptions options) {
        super(options);
    }

    private LoopContext(LoopContext former, boolean leader, long term) {
        super(former, leader, term);
        this.effects = former.effects;
        this.nextNumber = former.nextNumber;
        this.lagMillis = former.lagMillis;
        this.laggedNanos = former.laggedNanos;
    }

    /**
     * Returns the context for a new role, when this coordinator gains or loses the leadership. The replicated state,
     * the agents' heartbeats and the current time carry over. Everything else is dropped, including pending commands
     * and proposals. Pending requests are answered with {@code OUTCOME_UNKNOWN}.
     */
    public LoopContext next(boolean leads, long newTerm) {
        requests.abandoned().forEach(this::emit);
        return new LoopContext(this, leads, newTerm);
    }

    @Override
    public boolean isHandingOver(String shard) {
        return moves.isPresent() && moves.get().isHandingOver(shard);
    }

    /** See {@link MovesUnderWay#unmarkedSlots}. */
    public SlotSet unmarkedSlots() {
        return moves.isPresent() ? moves.get().unmarkedSlots() : SlotSet.empty();
    }

    /**
     * Returns the slots for which the shard holds leftover keys that are about to be deleted. These keys must not be
     * mistaken for migrated keys, and no other keys of these slots may be migrated to the shard.
     */
    public SlotSet outdatedCopiesAt(String shard) {
        SlotSet slots = SlotSet.empty();
        for (SlotMove move : outdatedCopies) {
            slots = move.from().equals(shard) ? slots.union(move.slots()) : slots;
        }
        return slots;
    }

    /** Sets the leftover keys. Each move leads from the shard that holds such keys to the owner of their slots. */
    public void outdatedCopies(List<SlotMove> moves) {
        outdatedCopies = List.copyOf(moves);
    }

    /**
     * Returns the slots that the operator has started to migrate to the shard manually, even if the nodes have since
     * lost their IMPORTING or MIGRATING state.
     */
    public SlotSet openedByHandTo(String shard) {
        return openedByHand.getOrDefault(shard, SlotSet.empty());
    }

    /** Sets the slots that are being migrated manually, by target shard ID. */
    public void openedByHand(Map<String, SlotSet> slots) {
        openedByHand = Map.copyOf(slots);
    }

    public void follow(MovesUnderWay ofThisLeader) {
        moves = Optional.of(ofThisLeader);
    }

    /**
     * Records a delay of the event loop. After a delay, missing heartbeats prove nothing until the loop has had time to
     * receive them.
     */
    public void lagged(long millis) {
        if (millis >= lagMillis() || millis > options().failover().maxLeaderLagMillis()) {
            lagMillis = millis;
            laggedNanos = now().nanos();
        }
    }

    /** Returns the longest delay of the event loop within the last silence timeout, in milliseconds. */
    public long lagMillis() {
        return now().millisSince(laggedNanos) <= options().detection().silenceAfterMillis() ? lagMillis : 0;
    }

    /** Sets the highest feature level that all coordinators are known to support. */
    public void readableLevel(int level) {
        readableLevel = level;
    }

    /** Returns whether all coordinators are known to be able to read records of this type. */
    public boolean isReadable(RecordType type) {
        // A new leader may never have learned its predecessor's feature level. COPY_END_CHANGED is safe anyway: the
        // predecessor has already logged where a copy ended, so it knew that all coordinators can read this type.
        return type.level() <= readableLevel || type == RecordType.COPY_END_CHANGED;
    }

    public void emit(Effect effect) {
        if (effect instanceof Effect.Answer answer) {
            requests.answered(answer.requestId());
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
        if (!leader() || !isReadable(record.type()) || !openProposals.add(record.subject())) {
            return false;
        }
        emit(new Effect.Propose(record));
        return true;
    }

    public boolean isProposing(String subject) {
        return openProposals.contains(subject);
    }

    public void proposalEnded(SlotMapRecord record) {
        openProposals.remove(record.subject());
    }

    public void proposalFailed(SlotMapRecord record, String why) {
        proposalEnded(record);
        requests.failed(record, why).forEach(this::emit);
    }

    /**
     * Proposes a new coordinator generation. After the commit, this group's commands carry a higher fencing token than
     * any that agents have seen.
     */
    public void beginEra() {
        propose(new EraBegun(nextEra()));
    }

    /** Logs an event and proposes it for the history. */
    public void note(Effect.Note.Level level, String shard, String code, String text) {
        emit(new Effect.Note(level, shard, code, text));
        propose(new DecisionNoted(shard, code, text, now().epochMillis()));
    }

    /** Registers a request that is waiting for its answer. */
    public void opened(long requestId) {
        requests.opened(requestId);
    }

    /** Refuses a request. The text should state the problem, the rule and the remedy. */
    public void refuse(long requestId, RefusalCode code, String text) {
        emit(OpenRequests.refusal(requestId, code, text));
    }

    /**
     * Proposes a record on behalf of a request. If the outcome of the proposal is unknown, the request is answered
     * automatically.
     *
     * @param then receives the outcome when the record is applied, and must answer the request
     */
    public void proposeFor(long requestId, SlotMapRecord record, Consumer<ApplyOutcome> then) {
        if (propose(record)) {
            requests.await(requestId, record.subject(), then);
        } else {
            refuse(
                    requestId,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a conflicting change is being committed; try again");
        }
    }

    /**
     * Continues the request that is waiting for an applied record, if there is one. The state already includes the
     * record, which any coordinator may have proposed.
     */
    public void applied(SlotMapRecord record, ApplyOutcome outcome) {
        requests.applied(record, outcome);
    }

    /**
     * Sends a command to a node's agent. The callback runs exactly once, unless the leadership is lost first.
     *
     * @param notAfterNanos the command's deadline on the agent's clock; see {@link #onAgentClock}
     */
    public void send(
            Node node,
            String shard,
            long epoch,
            Order order,
            long notAfterNanos,
            long timeoutMillis,
            Consumer<CommandOutcome> then) {
        Optional<AgentSession> session = sessionOf(node);
        if (session.isEmpty()) {
            then.accept(CommandOutcome.lost(false));
            return;
        }
        long id = nextNumber();
        openCommands.put(id, watched(node, order, then));
        Guard guard = new Guard(rank(), shard, Rank.of(shard.isEmpty() ? 0 : state().era(), epoch), notAfterNanos);
        GuardedOrder command = new GuardedOrder(id, guard, order);
        String address = session.get().report().identity().commandAddress();
        emit(new Effect.Send(node.agent(), address, command, timeoutMillis));
    }

    /** Wraps the callback to track side effects of the command that node reports do not show. */
    private Consumer<CommandOutcome> watched(Node node, Order order, Consumer<CommandOutcome> then) {
        if (order instanceof Order.Promote promote) {
            return notingBans(node, () -> promote.formers().stream().map(FormerPrimary::node), then);
        }
        if (order instanceof Order.Forget forget) {
            return notingBans(
                    node, () -> acquaintances().filter(id -> !forget.members().contains(id)), then);
        }
        return order instanceof Order.BumpEpoch ? untilAnswered(node, then) : then;
    }

    /**
     * Wraps the callback to update the {@link ForgetBlacklist}.
     *
     * @param forgettable the nodes that count as forgotten if the node knows fewer nodes after the command
     */
    private Consumer<CommandOutcome> notingBans(
            Node node, Supplier<Stream<NodeId>> forgettable, Consumer<CommandOutcome> then) {
        int known = sessionOf(node)
                .flatMap(session -> session.report().view())
                .map(NodeView::knownNodes)
                .orElse(0);
        return outcome -> {
            outcome.report()
                    .flatMap(AgentReport::view)
                    .filter(view -> view.knownNodes() < known)
                    .ifPresent(view -> bans().forgot(view, forgettable.get(), now()));
            then.accept(outcome);
        };
    }

    /**
     * Returns the nodes that cluster members may know: current members, former members, and spares that have met
     * another node.
     */
    private Stream<NodeId> acquaintances() {
        return Stream.concat(
                state().nodes().values().stream()
                        .filter(node -> state().map().shardOf(node.id()).isPresent()
                                || sight(node)
                                        .view()
                                        .filter(view -> view.knownNodes() > 1)
                                        .isPresent())
                        .map(Node::id),
                state().maintenance().membership().outside());
    }

    /**
     * Wraps the callback to track that the node may have a higher config epoch than it last reported, until its agent
     * replies.
     */
    private Consumer<CommandOutcome> untilAnswered(Node node, Consumer<CommandOutcome> then) {
        configEpochs().onBumpSent(node.id());
        return outcome -> {
            if (outcome.kind() != CommandOutcome.Kind.UNKNOWN) {
                configEpochs().onBumpAnswered(node.id());
            }
            then.accept(outcome);
        };
    }

    /**
     * Converts a time on this coordinator's clock to the clock of a node's agent. The result is never later than the
     * true time, because the agent's report was sent before it was received.
     */
    public long onAgentClock(Node node, long nanos) {
        return sessionOf(node)
                .map(s -> s.report().sentNanos() + (nanos - s.heardNanos()))
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the deadline for an {@link Order.AllowSync} that is based on the node's latest report. */
    public long deadlineToFeed(Node node) {
        return sessionOf(node)
                .map(s -> s.report().sentNanos() + Order.AllowSync.LASTS_NANOS)
                .orElse(Long.MIN_VALUE);
    }

    public void commandEnded(long id, CommandOutcome outcome) {
        Consumer<CommandOutcome> then = openCommands.remove(id);
        if (then != null) {
            then.accept(outcome);
        }
    }

    /**
     * Returns a number that this coordinator has not used in any leadership, so that a late reply to an earlier
     * leadership matches nothing.
     */
    public long nextNumber() {
        return nextNumber++;
    }
}
