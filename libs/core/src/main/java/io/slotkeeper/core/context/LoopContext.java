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
 * What the parts of the control loop share: all that is known of the cluster, and the ways to act on it, which are orders to agents, records for
 * the log and answers to requests. Lives as long as one leadership, or as the time between two.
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
    /** Records of a higher level are not proposed: some coordinator may not be able to read them. */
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
     * This coordinator begins to lead, or stops. What every coordinator knows goes on: the log, the reports of agents, the time. Whatever else this
     * context knew ends with it, and so do its commands, proposals and requests.
     */
    public LoopContext next(boolean leads, long newTerm) {
        requests.abandoned().forEach(this::emit);
        return new LoopContext(this, leads, newTerm);
    }

    @Override
    public boolean isHandingOver(String shard) {
        return moves.isPresent() && moves.get().isHandingOver(shard);
    }

    /** As {@link MovesUnderWay#unmarkedSlots}. */
    public SlotSet unmarkedSlots() {
        return moves.isPresent() ? moves.get().unmarkedSlots() : SlotSet.empty();
    }

    /** Slots of which a shard holds keys that are about to be deleted: nobody may take them for moved ones, or bring others to them. */
    public SlotSet outdatedCopiesAt(String shard) {
        SlotSet slots = SlotSet.empty();
        for (SlotMove move : outdatedCopies) {
            slots = move.from().equals(shard) ? slots.union(move.slots()) : slots;
        }
        return slots;
    }

    /** Each move goes from the shard that holds such keys to the owner of their slots. */
    public void outdatedCopies(List<SlotMove> moves) {
        outdatedCopies = List.copyOf(moves);
    }

    /** Slots that somebody has begun to move to a shard by hand, also if the nodes have lost their marks since. */
    public SlotSet openedByHandTo(String shard) {
        return openedByHand.getOrDefault(shard, SlotSet.empty());
    }

    /** By the shard that they were opened to. */
    public void openedByHand(Map<String, SlotSet> slots) {
        openedByHand = Map.copyOf(slots);
    }

    public void follow(MovesUnderWay ofThisLeader) {
        moves = Optional.of(ofThisLeader);
    }

    /** The event loop was late. What is not heard means nothing until there was time to hear it. */
    public void lagged(long millis) {
        if (millis >= lagMillis() || millis > options().failover().maxLeaderLagMillis()) {
            lagMillis = millis;
            laggedNanos = now().nanos();
        }
    }

    /** The longest delay of the event loop within the time after which silence counts. */
    public long lagMillis() {
        return now().millisSince(laggedNanos) <= options().detection().silenceAfterMillis() ? lagMillis : 0;
    }

    /** What every coordinator of the group reads, as far as is known. */
    public void readableLevel(int level) {
        readableLevel = level;
    }

    /** Whether every coordinator of the group can read such records, as far as is known. */
    public boolean isReadable(RecordType type) {
        // A leader may never have heard its predecessor. But that one has written where a copy ended, so it knew that
        // all read this.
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

    /** Proposes a record unless one about the same subject is still under way, or a coordinator cannot read it. Returns whether it did. */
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

    /** From the next orders on, those of this group outrank all that agents have seen. */
    public void beginEra() {
        propose(new EraBegun(nextEra()));
    }

    /** Logs a sentence and keeps it in the history. */
    public void note(Effect.Note.Level level, String shard, String code, String text) {
        emit(new Effect.Note(level, shard, code, text));
        propose(new DecisionNoted(shard, code, text, now().epochMillis()));
    }

    /** Somebody waits for an answer from now on. */
    public void opened(long requestId) {
        requests.opened(requestId);
    }

    /** Answers a request with what is wrong, the rule and the remedy. */
    public void refuse(long requestId, RefusalCode code, String text) {
        emit(OpenRequests.refusal(requestId, code, text));
    }

    /**
     * Proposes the record that a request is about.
     *
     * @param then hears what became of it once it is applied, and answers; whoever asked is told by itself when that cannot be known
     */
    public void proposeFor(long requestId, SlotMapRecord record, Consumer<ApplyOutcome> then) {
        if (propose(record)) {
            requests.await(requestId, record.subject(), then);
        } else {
            refuse(
                    requestId,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "another change of the same is being committed; try again");
        }
    }

    /** A record was applied, by whoever it was proposed; the state has it already. */
    public void applied(SlotMapRecord record, ApplyOutcome outcome) {
        requests.applied(record, outcome);
    }

    /**
     * Sends an order to the agent of a node; the outcome comes back exactly once unless leadership is lost before.
     *
     * @param notAfterNanos on the agent's clock, see {@link #onAgentClock}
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

    /** Some orders leave more behind than reports tell. */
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

    /** @param forgettable count as forgotten if the node knows fewer others afterwards */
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

    /** Members, former ones, and spares that have met somebody. */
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

    /** Until it has answered, the node may have a higher config epoch than it last said. */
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
     * A moment on this coordinator's clock, expressed on the clock of a node's agent. Never later than the moment itself:
     * the agent's report was sent before it was heard.
     */
    public long onAgentClock(Node node, long nanos) {
        return sessionOf(node)
                .map(s -> s.report().sentNanos() + (nanos - s.heardNanos()))
                .orElse(Long.MIN_VALUE);
    }

    /** The deadline of an {@link Order.AllowSync} that rests on the newest report about a node. */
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

    /** Never given twice, whoever leads: an answer to something that an earlier leadership began finds nobody. */
    public long nextNumber() {
        return nextNumber++;
    }
}
