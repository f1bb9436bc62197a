package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that no slot claim can undo a migration. Slots keep their owner while any of these conditions holds:
 *
 * <pre>
 * condition                                            risk
 * the target is deleting leftover keys of the slots    the purge would delete the migrated keys
 * any shard's primary is on the FORGET blacklist       the target would take a higher config
 *                                                      epoch than that primary has
 * a former primary of the source has a config epoch    it could win the slots back
 * that is unknown or may still rise
 * a former Valkey primary may still import slots       see {@link #mayTakeSlots}
 * the source or target needs a higher config epoch     see {@link ClaimTable}
 * </pre>
 */
record OwnerChangeCheck(ClusterModel context) {
    /**
     * How long a new leader waits for the claim of a silent node. The previous leader may have had no time to exceed
     * that claim's config epoch.
     */
    private static final long UNKNOWN_CLAIM_MILLIS = 60_000;

    /** Returns why the slots must not change their owner yet, as one clause; empty if they may. */
    Optional<String> obstacle(SlotMove move, Shard from, Shard to) {
        if (context.leftoverKeysAt(move.to()).intersects(move.slots())) {
            return Optional.of(
                    "shard " + to.id()
                            + " must first delete its leftover keys of these slots, which it does not do during a maintenance pause");
        }
        return context.state().map().shards().stream()
                .filter(shard -> !shard.slots().isEmpty() || shard.id().equals(to.id()))
                .map(Shard::primary)
                .filter(context::isBlacklisted)
                .findFirst()
                .map(primary -> "primary " + primary.label()
                        + " is on the CLUSTER FORGET blacklist of the other nodes, which expires within a minute")
                .or(() -> unboundedClaimant(context.view(from))
                        .map(node -> waitText(node, "may still claim the slots and could win them back")))
                .or(() -> formerImporter(move)
                        .map(node -> waitText(
                                node,
                                "may still have slots in the IMPORTING state, which Valkey would take over by itself")))
                .or(() -> Stream.of(from, to)
                        .filter(shard -> context.claims()
                                .epochToExceed(context.view(shard))
                                .isPresent())
                        .findFirst()
                        .map(OwnerChangeCheck::contestedText));
    }

    /**
     * Returns a former primary whose config epoch is unknown or may still rise. If two claims have the same epoch, one
     * of them takes the next epoch when the nodes meet. A running claimant may meet such a claim at any moment.
     */
    private Optional<Node> unboundedClaimant(ShardView view) {
        boolean mayHaveFormerPrimary = view.shard().epoch() > 1 && context.millisInRole() < UNKNOWN_CLAIM_MILLIS;
        return view.replicas().stream()
                .filter(replica -> replica.report().isEmpty()
                        ? mayHaveFormerPrimary
                        : ShardConditions.claims(view, replica)
                                || context.claims().sharesEpoch(view, replica))
                .map(ObservedNode::node)
                .findFirst();
    }

    private Optional<Node> formerImporter(SlotMove move) {
        return context.state().map().shards().stream()
                .filter(shard -> shard.epoch() > 1)
                .flatMap(shard -> shard.replicas().stream().filter(replica -> mayTakeSlots(shard, replica, move)))
                .findFirst();
    }

    /**
     * Returns whether this node may be a former Valkey primary that would take the slots.
     *
     * <p>Such a node takes its IMPORTING slots, with the highest config epoch, as soon as their source gives them up.
     * With that epoch it wins its whole shard back, and its successor deletes the keys. It is harmless while the source
     * keeps those slots, and once it is a replica.
     *
     * <pre>
     * listed as a replica of  blocks the migration if
     * the target              it may be a former primary; it may have had no time to report its last imports
     * the source              it last reported as a primary that imports any slot
     * another shard           it last reported as a primary that imports slots of this migration
     * </pre>
     */
    private boolean mayTakeSlots(Shard shard, Node replica, SlotMove move) {
        ObservedNode observed = context.observed(replica);
        boolean ofTarget = shard.id().equals(move.to());
        if (observed.reportedState().isEmpty()) {
            return ofTarget
                    && !observed.isReplacedAtAddress()
                    && context.heartbeats().hasCapability(shard.primary(), Capability.VALKEY_CLUSTER);
        }
        ReportedNodeState last = observed.reportedState().get();
        SlotSet atStake = shard.id().equals(move.from()) ? SlotSet.all() : move.slots();
        return last.role() == NodeRole.PRIMARY
                && context.heartbeats().hasCapability(replica, Capability.VALKEY_CLUSTER)
                && (ofTarget || imports(last, atStake));
    }

    private static boolean imports(ReportedNodeState node, SlotSet slots) {
        return node.anomalies().openSlots().stream()
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING
                        && open.slots().intersects(slots));
    }

    /**
     * Describes the wait for a former primary. The text advises an abort first, because the removal would queue behind
     * this operation.
     */
    private static String waitText(Node former, String reason) {
        return former.label() + " " + reason
                + "; start the node and its agent. If the node is lost for good, abort this operation and"
                + " run `slotkeeper remove-replica " + former.agent() + "`";
    }

    private static String contestedText(Shard shard) {
        return "a node that is down or was replaced still claims slots of shard " + shard.id()
                + ", and the shard's primary must first take a higher config epoch than that claim";
    }
}
