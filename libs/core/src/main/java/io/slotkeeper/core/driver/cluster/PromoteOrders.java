package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.OpenSlots;
import io.slotkeeper.core.context.SlotClaim;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Builds the command to promote, with what the new primary must know about slots under migration and about the claims of former primaries. */
final class PromoteOrders {
    private final LoopContext context;

    PromoteOrders(LoopContext context) {
        this.context = context;
    }

    Order build(Shard shard, Election election, long minOffset, String history, String harmlessRun) {
        Node candidate = shard.node(election.candidate()).orElseThrow();
        return new Order.Promote(
                due(shard),
                others(shard),
                minOffset,
                history,
                harmlessRun,
                context.leaseOf(shard.id()),
                marks(shard, candidate),
                formers(shard, election, candidate));
    }

    /**
     * Slots that the log has given to this shard, and that their former owner still claims, change their owner afterwards, in the right
     * order: a claim that is not above that one's would be refused by all who know it, and the candidate would delete the keys.
     */
    private SlotSet stillClaimed(Shard shard) {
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
    SlotSet due(Shard shard) {
        return stillClaimed(shard).containsAll(shard.slots()) ? SlotSet.empty() : shard.slots();
    }

    private List<SlotMark> marks(Shard shard, Node candidate) {
        SlotSet claimed = stillClaimed(shard);
        List<SlotMark> marks = new ArrayList<>(OpenSlots.marksOf(context.state(), shard.id(), candidate.id()));
        marks.removeIf(mark -> mark.slots().intersects(claimed) || mark.slots().intersects(context.unmarkedSlots()));
        if (context.news().has(candidate, Capability.VALKEY_CLUSTER)) {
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
    private SlotSet others(Shard shard) {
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
    private List<FormerPrimary> formers(Shard shard, Election election, Node candidate) {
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
                    || (node.id().equals(election.former()) && (isServedWith(shard, claim) || mayBeTaken(node, claim)));
            boolean unknown = takesSlots
                    || mayInheritClaims(shard, election, candidate)
                    || node.view().isEmpty()
                    || context.configEpochs().mayHaveRisen(node.id());
            if (node.id().equals(election.former()) ? unknown : followsAnother && node.agentLost()) {
                formers.add(new FormerPrimary(node.id(), Long.MAX_VALUE));
            } else if (shared || SlotClaim.mayBeLive(view, node) || node.id().equals(election.former())) {
                formers.add(new FormerPrimary(node.id(), shared ? claim + 1 : claim));
            }
        });
        return formers;
    }

    /**
     * A former primary that starts again claims what it holds of a forgotten owner's slots. Redis gives that claim to the successor, whose config epoch
     * the owner has yet to pass: the owner would delete its keys.
     */
    private boolean mayInheritClaims(Shard shard, Election election, Node candidate) {
        return election.kind() == ElectionKind.FAILOVER
                && context.news().has(candidate, Capability.SPREADS_BANS)
                && !context.news().has(candidate, Capability.VALKEY_CLUSTER)
                && context.state().map().shards().stream()
                        .anyMatch(other -> !other.id().equals(shard.id()) && context.isBanned(other.primary()));
    }

    /** Whether another shard's primary has that config epoch, also one that was promoted a moment ago and has not been looked at since. */
    private boolean isServedWith(Shard shard, long epoch) {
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
}
