package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.observation.SlotClaim;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Builds the claim of a promote command, which carries what the new primary must know about migrating slots and about the
 * claims of former primaries.
 */
final class PromoteCommands {
    private final ClusterModel context;

    PromoteCommands(ClusterModel context) {
        this.context = context;
    }

    PermittedCommands.Claim claim(Shard shard, Election election) {
        Node candidate = shard.node(election.candidate()).orElseThrow();
        return new PermittedCommands.Claim(
                expectedSlots(shard),
                otherShardsSlots(shard),
                slotStates(shard, candidate),
                formerPrimaries(shard, election, candidate));
    }

    /**
     * Returns the slots that the Raft log has assigned to this shard, but that their previous owner still claims. These
     * slots change owner after the promotion, in the correct order. If the candidate claimed them without a higher
     * config epoch, all nodes that know the previous owner would reject the claim, and the candidate would delete the
     * keys.
     */
    private SlotSet stillClaimed(Shard shard) {
        return context.state()
                .operations()
                .batches()
                .filter(batch -> batch.state() == SlotBatch.State.SWITCHED
                        && batch.move().to().equals(shard.id()))
                .map(batch ->
                        batch.move().slots().intersect(claimedBy(batch.move().from())))
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the slots whose ownership proves the promotion. Empty if a previous owner still claims all slots of the
     * shard.
     */
    SlotSet expectedSlots(Shard shard) {
        return stillClaimed(shard).containsAll(shard.slots()) ? SlotSet.empty() : shard.slots();
    }

    private List<SlotStateChange> slotStates(Shard shard, Node candidate) {
        SlotSet claimed = stillClaimed(shard);
        List<SlotStateChange> slotStates =
                new ArrayList<>(OpenSlots.slotStatesOf(context.state(), shard.id(), candidate.id()));
        slotStates.removeIf(stateChange -> stateChange.slots().intersects(claimed)
                || stateChange.slots().intersects(context.slotsWithNoKeysMoved()));
        if (context.heartbeats().hasCapability(candidate, Capability.VALKEY_CLUSTER)) {
            // Valkey keeps the copied keys of these slots only while the slots are IMPORTING.
            OpenSlots.importingStatesOf(context.state(), claimed).forEach(slotStates::add);
        }
        slotStates.addAll(InheritedSlotStates.of(context, shard));
        return slotStates;
    }

    /**
     * Returns the slots that a shard's primary last claimed. A primary that is unreachable or down comes back with that
     * claim.
     */
    private SlotSet claimedBy(String owner) {
        return context.state()
                .map()
                .shard(owner)
                .map(from -> context.observed(from.primary()))
                .flatMap(ObservedNode::reportedState)
                .map(ReportedNodeState::slots)
                .orElse(SlotSet.empty());
    }

    /**
     * Returns the slots of all other shards, except those that none of their primaries claims. Such slots were
     * migrated outside Slotkeeper, possibly to this shard.
     */
    private SlotSet otherShardsSlots(Shard shard) {
        SlotSet otherShardsSlots = context.state().map().ownedSlots();
        SlotSet reassigned = context.state()
                .operations()
                .batches()
                .filter(batch -> !batch.isOpen())
                .map(batch -> batch.move().slots())
                .reduce(SlotSet.empty(), SlotSet::union);
        SlotSet released = SlotSet.empty();
        SlotSet gained = SlotSet.empty();
        for (Shard other : context.state().map().shards()) {
            SlotSet claimed = context.reportedState(other.primary())
                    .map(ReportedNodeState::slots)
                    .orElse(other.slots());
            if (!claimed.equals(other.slots()) && !other.id().equals(shard.id())) {
                released = released.union(other.slots().minus(claimed));
                gained = gained.union(claimed.minus(other.slots()));
            }
        }
        return otherShardsSlots.minus(released.minus(gained).minus(reassigned)).minus(shard.slots());
    }

    /**
     * Returns the former primaries with the config epochs of their claims, from which the candidate decides whether to
     * forget them. An epoch counts as higher than reported, or as unknown, in these cases:
     *
     * <ul>
     *   <li>Another claim has the same epoch. Redis may resolve the collision as soon as both nodes are back, with an
     *       epoch above the candidate's.
     *   <li>The old primary was importing slots. It takes a higher epoch together with the slots, which no other node
     *       may have seen.
     *   <li>The old primary was already down when this leadership began, or was cut off before it could confirm
     *       {@code CLUSTER BUMPEPOCH}.
     *   <li>The node is silent after an aborted election. It may have been the candidate of that election, and may have
     *       been promoted.
     * </ul>
     */
    private List<FormerPrimary> formerPrimaries(Shard shard, Election election, Node candidate) {
        ShardView view = context.view(shard);
        List<FormerPrimary> formerPrimaries = new ArrayList<>();
        boolean importsSlots = election.kind() == ElectionKind.FAILOVER
                && context.state()
                        .operations()
                        .batches()
                        .anyMatch(batch -> batch.move().to().equals(shard.id()));
        boolean followsAbortedElection = election.epoch() > shard.epoch() + 1;
        view.nodes().filter(node -> !node.id().equals(candidate.id())).forEach(node -> {
            long claim =
                    node.reportedState().map(ReportedNodeState::configEpoch).orElse(0L);
            boolean shared = context.claims().sharesEpoch(view, node)
                    || (node.id().equals(election.oldPrimary())
                            && (isEpochOfOtherPrimary(shard, claim) || mayCollide(node, claim)));
            boolean unknown = importsSlots
                    || mayInheritClaims(shard, election, candidate)
                    || node.reportedState().isEmpty()
                    || context.configEpochs().mayHaveRisen(node.id());
            if (node.id().equals(election.oldPrimary()) ? unknown : followsAbortedElection && node.agentLost()) {
                formerPrimaries.add(new FormerPrimary(node.id(), Long.MAX_VALUE));
            } else if (shared || SlotClaim.mayBeLive(view, node) || node.id().equals(election.oldPrimary())) {
                formerPrimaries.add(new FormerPrimary(node.id(), shared ? claim + 1 : claim));
            }
        });
        return formerPrimaries;
    }

    /**
     * Returns whether the candidate could inherit a claim to another shard's slots. A former primary that restarts
     * claims those slots of a forgotten owner for which it has keys. Redis passes that claim to the successor, whose
     * config epoch the real owner has not exceeded yet. The real owner would then delete its keys.
     */
    private boolean mayInheritClaims(Shard shard, Election election, Node candidate) {
        return election.kind() == ElectionKind.FAILOVER
                && context.heartbeats().hasCapability(candidate, Capability.SPREADS_BANS)
                && !context.heartbeats().hasCapability(candidate, Capability.VALKEY_CLUSTER)
                && context.state().map().shards().stream()
                        .anyMatch(other -> !other.id().equals(shard.id()) && context.isBlacklisted(other.primary()));
    }

    /**
     * Returns whether the primary of another shard has the given config epoch. Unlike the claim table, this includes a
     * primary that was promoted since its shard was last checked.
     */
    private boolean isEpochOfOtherPrimary(Shard shard, long epoch) {
        return context.state().map().shards().stream()
                .filter(other -> !other.id().equals(shard.id()))
                .map(Shard::primary)
                .anyMatch(primary -> context.reportedState(primary)
                                .filter(nodeState -> nodeState.configEpoch() == epoch)
                                .isPresent()
                        && context.observed(primary).isUpAs(NodeRole.PRIMARY));
    }

    /**
     * Returns whether the candidate of another shard could end up with the config epoch of this old primary. This is
     * possible while the old primary is still running and its epoch is the highest.
     */
    private boolean mayCollide(ObservedNode old, long epoch) {
        return !old.isDown()
                && context.state().elections().size() > 1
                && context.configEpochs().highestClaim(context.now()).equals(OptionalLong.of(epoch));
    }
}
