package io.slotkeeper.core.migrate;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that no claim can undo a migration. Slots keep their owner while any of these holds:
 *
 * <pre>
 * the target is deleting leftover keys of the slots        the purge would delete the migrated keys
 * the other nodes keep forgetting a primary of any shard   the target would take a higher epoch than that primary has
 * a former primary of the source has an unbounded epoch    it could win the slots back
 * a former Valkey primary may still be importing slots     see {@link #mayTakeSlots}
 * the source or the target has an epoch to pass            see {@link ClaimTable}
 * </pre>
 */
final class OwnerChange {
    /** A new leader waits this long for a silent node's claim, which the previous leader may have had no time to pass. */
    private static final long UNKNOWN_CLAIM_MILLIS = 60_000;

    private final LoopContext context;

    OwnerChange(LoopContext context) {
        this.context = context;
    }

    /** Why the slots must not change their owner yet, as one clause; empty if they may. */
    Optional<String> obstacle(SlotMove move, Shard from, Shard to) {
        if (context.outdatedCopiesAt(move.to()).intersects(move.slots())) {
            return Optional.of(
                    "shard " + to.id() + " deletes outdated keys of the slots first, which it does not during a pause");
        }
        return context.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty() || shard.id().equals(to.id()))
                .map(Shard::primary)
                .filter(context::isBanned)
                .findFirst()
                .map(primary -> "the other nodes keep forgetting " + primary.label() + " for up to a minute")
                .or(() -> unboundedClaimant(context.view(from))
                        .map(node -> awaited(node, "may claim the slots still, and could win them back")))
                .or(() -> formerImporter(move)
                        .map(node -> awaited(node, "may have been importing slots, which Valkey would take by itself")))
                .or(() -> Stream.of(from, to)
                        .filter(shard -> context.claims()
                                .epochToPass(context.view(shard))
                                .isPresent())
                        .findFirst()
                        .map(OwnerChange::contested));
    }

    /** Of two claims with the same epoch, one takes the next epoch when both are back. A running claimant may meet such a claim at any moment. */
    private Optional<Node> unboundedClaimant(ShardView view) {
        boolean mayHaveFormer = view.shard().epoch() > 1 && context.ledMillis() < UNKNOWN_CLAIM_MILLIS;
        return view.replicas().stream()
                .filter(replica -> replica.report().isEmpty()
                        ? mayHaveFormer
                        : Evidence.claims(view, replica) || context.claims().sharesEpoch(view, replica))
                .map(NodeSight::node)
                .findFirst();
    }

    private Optional<Node> formerImporter(SlotMove move) {
        return context.state().map().shards().stream()
                .filter(shard -> shard.epoch() > 1)
                .flatMap(shard -> shard.replicas().stream().filter(replica -> mayTakeSlots(shard, replica, move)))
                .findFirst();
    }

    /**
     * A former Valkey primary with IMPORTING slots takes them, with the highest config epoch, as soon as their source gives them up. It wins its whole
     * shard back with that epoch, and its successor deletes the keys. It is harmless while the source keeps those slots, and once it is a replica.
     *
     * <pre>
     * a replica in the map of   blocks the migration if
     * the target                it may be a former primary, which may have had no time to report its last imports
     * the source                it last reported as a primary that imports any slot
     * another shard             it last reported as a primary that imports slots of this migration
     * </pre>
     */
    private boolean mayTakeSlots(Shard shard, Node replica, SlotMove move) {
        NodeSight sight = context.sight(replica);
        boolean ofTarget = shard.id().equals(move.to());
        if (sight.view().isEmpty()) {
            return ofTarget && !sight.isSupplanted() && context.news().has(shard.primary(), Capability.VALKEY_CLUSTER);
        }
        NodeView last = sight.view().get();
        SlotSet atStake = shard.id().equals(move.from()) ? SlotSet.all() : move.slots();
        return last.role() == NodeRole.PRIMARY
                && context.news().has(replica, Capability.VALKEY_CLUSTER)
                && (ofTarget || imports(last, atStake));
    }

    private static boolean imports(NodeView node, SlotSet slots) {
        return node.looseEnds().openSlots().stream()
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING
                        && open.slots().intersects(slots));
    }

    /** Its removal would queue behind the operation. */
    private static String awaited(Node former, String why) {
        return former.label() + " " + why + ": start it and its agent. If it never comes back, abort this operation and"
                + " take it out with `slotkeeper remove-replica " + former.agent() + "`";
    }

    private static String contested(Shard shard) {
        return "a node that is down, or was replaced, claims slots of shard " + shard.id()
                + " with a config epoch that its primary has yet to pass";
    }
}
