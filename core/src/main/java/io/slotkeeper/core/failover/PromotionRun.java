package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.context.SlotClaim;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionAborted;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.PrimaryActivated;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out one open election of this leader. Everything that failovers and switchovers have in common. */
abstract class PromotionRun {
    private static final long FORGET_MILLIS = 1500;

    final LoopContext context;
    final Election election;
    final Shard shard;
    final Node candidate;
    final Node former;
    final PromotionTimes times;
    private final Map<String, Long> figures = new TreeMap<>();
    private final SilentCandidate silentCandidate;
    private boolean ending;
    private boolean forgetting;

    PromotionRun(LoopContext context, Election election, PromotionTimes times) {
        this.context = context;
        this.election = election;
        this.times = times;
        this.shard = context.state().map().shard(election.shard()).orElseThrow();
        this.candidate = shard.node(election.candidate()).orElseThrow();
        this.former = shard.node(election.former()).orElseThrow();
        this.silentCandidate = new SilentCandidate(context, shard, candidate);
        figures.put("epoch", election.epoch());
        figures.put("estimatedLossBytes", election.estimatedLossBytes());
    }

    /** The election has just been committed by this leader. */
    abstract void start();

    /** This leader found the election open in the log. */
    abstract void resume();

    /** Time has passed, or a node of the shard has reported. */
    abstract void attendTo();

    /** The log has the abort. */
    void aborted() {}

    /** The leadership was confirmed: a promotion may be ordered now that could not before. */
    void leadershipConfirmed() {}

    /** An end has been proposed, or is about to be; nothing is to be started any more. */
    boolean isEnding() {
        return ending || forgetting;
    }

    void figure(String name, long value) {
        figures.put(name, value);
    }

    Map<String, Long> figures() {
        return figures;
    }

    /** The candidate reports to be primary of slots of the shard: the promotion is a fact. What it lacks of them is for a repair. */
    boolean candidateIsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isUp() && wasPromoted(sight);
    }

    /** The promotion is a fact, and then the candidate's process died: what it acknowledged meanwhile is on its disk. */
    boolean candidateDiedAsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isGone() && wasPromoted(sight);
    }

    private boolean wasPromoted(NodeSight sight) {
        return sight.view().filter(v -> v.isPrimaryOf(due())).isPresent();
    }

    /**
     * Ends the election if the silence of the candidate's agent allows it, see {@link SilentCandidate}.
     *
     * @param lastOrderNanos after this no order to promote is carried out
     * @return whether it does
     */
    boolean endsBySilence(long lastOrderNanos) {
        switch (silentCandidate.judge(lastOrderNanos)) {
            case PROMOTED -> activate();
            case LOST -> goOnWithoutCandidate();
            case OPEN -> {}
        }
        return isEnding();
    }

    /** Only an old primary that has all its data counts as newer than the candidate from then on. */
    private void goOnWithoutCandidate() {
        NodeSight old = context.sight(former);
        String why =
                "nobody reaches " + candidate.address() + "; writes that it accepted as a primary, if any, are lost";
        if (!old.isUpAs(NodeRole.PRIMARY)) {
            abort(AbortCode.CANDIDATE_GONE, why);
        } else if (old.view().filter(NodeView::isUnproven).isPresent()) {
            abortOnceForgotten(AbortCode.CANDIDATE_GONE, why);
        } else {
            abortOnceForgotten(AbortCode.CANDIDATE_CUT_OFF, "");
        }
    }

    /**
     * The candidate may have been promoted, and then its claim is the newer one: the old primary would lose its slots, and what
     * it accepted meanwhile, as soon as the two meet. So it forgets the candidate, which has to yield before it is met again. The
     * old primary stays fenced until the log has the end.
     */
    void abortOnceForgotten(AbortCode code, String why) {
        forgetting = true;
        List<NodeId> others = context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .map(Node::id)
                .filter(id -> !id.equals(candidate.id()))
                .toList();
        order(former, new Order.Forget(others), Long.MAX_VALUE, FORGET_MILLIS, outcome -> {
            forgetting = false;
            NodeSight old = context.sight(former);
            if (outcome.done()
                    || old.isGone()
                    || (old.agentLost() && !old.reachable().orElse(true))) {
                abort(code, why);
            }
        });
    }

    void order(Node node, Order order, long notAfterNanos, long timeoutMillis, Consumer<CommandOutcome> then) {
        long deadline = notAfterNanos == Long.MAX_VALUE ? Long.MAX_VALUE : context.onAgentClock(node, notAfterNanos);
        context.send(node, shard.id(), election.epoch(), order, deadline, timeoutMillis, then);
    }

    /** The order to promote, with what the new primary is to believe of slots under migration and of the one before it. */
    Order promotion(long minOffset, String history, String harmlessRun) {
        return new Order.Promote(
                due(), others(), minOffset, history, harmlessRun, context.leaseOf(shard.id()), marks(), formers());
    }

    /**
     * Slots that the log has given to this shard, and that their former owner still claims, change their owner afterwards, in the right
     * order: a claim that is not above that one's would be refused by all who know it, and the candidate would delete the keys.
     */
    private SlotSet stillClaimed() {
        return context.state()
                .operations()
                .windows()
                .filter(window -> window.state() == MoveWindow.State.SWITCHED
                        && window.move().to().equals(shard.id()))
                .map(window ->
                        window.move().slots().intersect(claimedBy(window.move().from())))
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /** The slots by which the candidate is known to be promoted: none if all are still to come. */
    private SlotSet due() {
        return stillClaimed().containsAll(shard.slots()) ? SlotSet.empty() : shard.slots();
    }

    private List<SlotMark> marks() {
        SlotSet claimed = stillClaimed();
        List<SlotMark> marks = new ArrayList<>(OpenSlots.marksOf(context.state(), shard.id(), candidate.id()));
        marks.removeIf(mark -> mark.slots().intersects(claimed) || mark.slots().intersects(context.unmarkedSlots()));
        if (context.sight(candidate).view().filter(NodeView::mayBeValkey).isPresent()) {
            // Valkey keeps the copies of these slots only while it imports them.
            OpenSlots.importsOf(context.state(), claimed).forEach(marks::add);
        }
        marks.addAll(InheritedMarks.of(context, shard));
        return marks;
    }

    /** One that is cut off or down comes back with what it claimed last. */
    private SlotSet claimedBy(String owner) {
        return context.state()
                .map()
                .shard(owner)
                .map(from -> context.sight(from.primary()))
                .flatMap(NodeSight::view)
                .map(NodeView::slots)
                .orElse(SlotSet.empty());
    }

    /** But for what their primaries say is not theirs: somebody has moved it by other means, perhaps to this shard. */
    private SlotSet others() {
        SlotSet others = SlotSet.empty();
        SlotSet untold = context.state()
                .operations()
                .windows()
                .filter(window -> !window.isOpen())
                .map(window -> window.move().slots())
                .reduce(SlotSet.empty(), SlotSet::union);
        for (Shard other : context.state().map().shards()) {
            SlotSet claimed = context.sight(other.primary())
                    .view()
                    .map(view -> view.slots().union(untold))
                    .orElse(SlotSet.all());
            others = others.union(other.slots().intersect(claimed));
        }
        return others.minus(shard.slots());
    }

    /**
     * Of two claims with one epoch, Redis may make a newer one in the moment the nodes are back: newer than the candidate's, too. A primary
     * that takes slots in takes a newer epoch with them, of which nobody may have heard; nor may anybody know the epoch of one that was gone
     * when this leader began, or was cut off before it could say that it took a higher one. One that is silent after an election was given up
     * may have been its candidate, and promoted.
     */
    private List<FormerPrimary> formers() {
        ShardView view = context.view(shard);
        List<FormerPrimary> formers = new ArrayList<>();
        boolean takesSlots = election.kind() == ElectionKind.FAILOVER
                && context.state().operations().windows().anyMatch(window -> window.move()
                        .to()
                        .equals(shard.id()));
        boolean followsAnother = election.epoch() > shard.epoch() + 1;
        view.nodes().filter(node -> !node.id().equals(candidate.id())).forEach(node -> {
            long claim = node.view().map(NodeView::configEpoch).orElse(0L);
            boolean shared = context.claims().sharesEpoch(view, node)
                    || (node.id().equals(former.id()) && (isServedWith(claim) || mayBeTaken(node, claim)));
            boolean unknown = takesSlots
                    || mayInheritClaims()
                    || node.view().isEmpty()
                    || context.configEpochs().mayHaveRisen(node.id());
            if (node.id().equals(former.id()) ? unknown : followsAnother && node.agentLost()) {
                formers.add(new FormerPrimary(node.id(), Long.MAX_VALUE));
            } else if (shared || SlotClaim.mayBeLive(view, node) || node.id().equals(former.id())) {
                formers.add(new FormerPrimary(node.id(), shared ? claim + 1 : claim));
            }
        });
        return formers;
    }

    /**
     * A former primary that starts again claims what it holds of a forgotten owner's slots. Redis gives that claim to the successor, whose config epoch
     * the owner has yet to pass: the owner would delete its keys.
     */
    private boolean mayInheritClaims() {
        return election.kind() == ElectionKind.FAILOVER
                && context.sight(candidate)
                        .view()
                        .filter(view -> view.spreadsBans() && !view.mayBeValkey())
                        .isPresent()
                && context.state().map().shards().stream()
                        .anyMatch(other -> !other.id().equals(shard.id()) && context.isBanned(other.primary()));
    }

    /** Whether another shard's primary has that config epoch, also one that was promoted a moment ago and has not been looked at since. */
    private boolean isServedWith(long epoch) {
        return context.state().map().shards().stream()
                .filter(other -> !other.id().equals(shard.id()))
                .map(other -> context.sight(other.primary()))
                .anyMatch(primary -> primary.isUpAs(NodeRole.PRIMARY)
                        && primary.view().orElseThrow().configEpoch() == epoch);
    }

    /** The candidate of another shard may end with the config epoch of a former primary that still runs, as long as that is the highest. */
    private boolean mayBeTaken(NodeSight old, long epoch) {
        return !old.isGone()
                && context.state().elections().size() > 1
                && context.configEpochs().highestClaim(context.now()).equals(OptionalLong.of(epoch));
    }

    void activate() {
        ending = context.propose(new PrimaryActivated(
                shard.id(), election.epoch(), figures, context.now().epochMillis()));
    }

    void abort(AbortCode code, String why) {
        String text = code.text() + (why.isEmpty() ? "." : ": " + why + ".");
        ending = context.propose(new ElectionAborted(
                shard.id(), election.epoch(), code.name(), text, context.now().epochMillis()));
    }

    /** The proposal of an end did not get through: it is made again when the shard is next attended to. */
    void endFailed() {
        ending = false;
    }
}
