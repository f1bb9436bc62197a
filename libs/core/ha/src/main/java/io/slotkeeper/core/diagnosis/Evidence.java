package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Gate;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Relation;
import io.slotkeeper.core.safety.Subject;
import io.slotkeeper.core.safety.Verdict;
import io.slotkeeper.core.safety.WaitReason;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;

/**
 * Derives the {@link Facts} of every action of the leader from the Raft log and the agents' reports, and asks the {@link Gate}. Each permit
 * is bound to the node's current process and the shard's epoch. Pure.
 */
public record Evidence(ShardView view) {

    /**
     * What only the leader knows about an election.
     *
     * @param leadershipConfirmed whether a quorum has confirmed this leader since the candidate's agent started
     * @param leasePeer whether the old primary needs the candidate's agent for a peer lease
     * @param requested whether the operator has requested the election
     * @param forced whether the request had {@code --force}
     */
    public record Mandate(boolean leadershipConfirmed, boolean leasePeer, boolean requested, boolean forced) {}

    // --- who accepts writes ----------------------------------------------------------------------------------------

    /**
     * Decides whether the candidate of the open election may be promoted.
     *
     * @param confirmedWritesDoubt why the candidate of a failover may lack confirmed writes; see {@link ConfirmedWrites}
     */
    public Verdict<Facts.Promotion> promotion(
            ObservedNode candidate, WriteStop stop, Mandate mandate, Optional<String> confirmedWritesDoubt) {
        Facts.OldPrimary old = stop.of(view.primary());
        return decide(
                candidate,
                new Facts.Promotion(
                        old,
                        otherPrimary(candidate).isPresent(),
                        mandate.leadershipConfirmed,
                        mandate.leasePeer,
                        data().originOf(candidate),
                        old == Facts.OldPrimary.PAUSED ? !view.hasPrimaryRestarted() : confirmedWritesDoubt.isEmpty(),
                        !mandate.requested
                                && !view.primary().isUp()
                                && !candidate.equals(view.primary())
                                && data().isStale(candidate),
                        mandate.forced));
    }

    /** Returns a third node that accepts writes for the shard's keys, such as an earlier primary that has come back. */
    public Optional<ObservedNode> otherPrimary(ObservedNode candidate) {
        return view.replicas().stream()
                .filter(node -> !node.id().equals(candidate.id()) && acceptsWrites(node))
                .findFirst();
    }

    private boolean acceptsWrites(ObservedNode node) {
        return claimsShard(node) && !node.reportedState().orElseThrow().fenced();
    }

    private boolean claimsShard(ObservedNode node) {
        return view.shard().isStandalone() ? node.isUpAs(NodeRole.PRIMARY) : ShardConditions.claims(view, node);
    }

    /** Decides whether the slot map may follow a node that has become the primary without an election. */
    public Verdict<Facts.Succession> succession(ObservedNode successor) {
        // A replica that has kept running becomes a primary only if the operator promotes it.
        boolean hasConfirmedWrites = view.checkpoint()
                .map(checkpoint -> checkpoint
                        .processOf(successor.id())
                        .filter(successor::runs)
                        .isPresent())
                .orElse(true);
        Optional<Boolean> outdated =
                view.primary().isUpAs(NodeRole.REPLICA) ? data().isOutdatedSuccessor(successor) : Optional.of(false);
        return decide(successor, new Facts.Succession(data().originOf(successor), hasConfirmedWrites, outdated));
    }

    /**
     * Decides whether the paused primary of a switchover may accept writes again.
     *
     * @param lastReply the outcome of the Promote command, or of a later command that rules it out; empty if none was sent
     */
    public Verdict<Facts.Resume> resume(ObservedNode candidate, Optional<CommandOutcome> lastReply) {
        boolean undecided = lastReply
                .map(CommandOutcome::kind)
                .filter(kind -> kind == CommandOutcome.Kind.UNKNOWN || kind == CommandOutcome.Kind.STALE)
                .isPresent();
        return decide(
                view.primary(),
                new Facts.Resume(
                        view.shard().state() == ShardState.ACTIVE,
                        undecided || (lastReply.isPresent() && acceptsWrites(candidate))));
    }

    /** Decides whether the leader may lift the node's fence. */
    public Verdict<Facts.Unfence> unfence(ObservedNode node) {
        ReportedNodeState state = node.reportedState().orElseThrow();
        boolean awaitsSlots =
                view.shard().state() == ShardState.FORMING && state.slots().isEmpty();
        return decide(
                node,
                new Facts.Unfence(
                        state.role() == NodeRole.PRIMARY && !awaitsSlots,
                        isPrimary(node)
                                && !(view.shard().state() == ShardState.LOST
                                        && !state.slots().isEmpty()),
                        !state.isUnverified(),
                        ShardConditions.primaryLacksData(view)));
    }

    /** Decides whether the node may get its own settings back. */
    public Verdict<Facts.Release> release(ObservedNode node) {
        return decide(
                node,
                new Facts.Release(
                        !isPrimary(node) && claimsShard(node),
                        isPrimary(node) && view.anyReplica(replica -> ShardConditions.mayOverwrite(view, replica))));
    }

    // --- what may be overwritten -----------------------------------------------------------------------------------

    /** Decides whether the node's keys may be deleted now. */
    public Verdict<Facts.Overwrite> wipe(ObservedNode node) {
        return decide(node, overwrite(node, false));
    }

    /**
     * Decides whether the node may be told to replicate from the primary. That deletes nothing by itself, so the decision is
     * deferred if the primary blocks full syncs. A primary that does not answer may be the same process when it returns, and serve a
     * full sync at once. It gets only nodes that such a process may overwrite, while a new process blocks full syncs.
     */
    public Verdict<Facts.Overwrite> attach(ObservedNode node) {
        boolean deferred = view.blocksFullSyncs()
                ? !data().staysDetached(node)
                : view.primary().isPresumedDead()
                        && !data().hasUnrecordedWrites(node)
                        && data().relationOfPrimary(node)
                                .map(Relation::includesOther)
                                .orElse(true);
        return decide(node, overwrite(node, deferred));
    }

    /** Decides whether the paused primary may follow the candidate of a switchover, whose promotion waits for the primary's last offset. */
    public Verdict<Facts.Overwrite> demotion(ObservedNode candidate) {
        boolean promoted = candidate.reports(state -> state.role() == NodeRole.PRIMARY)
                || view.primary()
                        .reportedState()
                        .flatMap(ReportedNodeState::primary)
                        .equals(Optional.of(candidate.id()));
        return decide(
                view.primary(),
                new Facts.Overwrite(
                        false,
                        data().originOf(view.primary()),
                        Optional.of(Relation.AHEAD).filter(ahead -> promoted),
                        false,
                        false));
    }

    /** Decides whether the node's keys may be deleted because the slots of its shard were reassigned, which gave up its data. */
    public Verdict<Facts.Overwrite> wipeLost(ObservedNode node) {
        return decide(node, givenUp(view.shard().state() == ShardState.LOST));
    }

    /** Returns the permit for a node whose data the operator has decided against. */
    public Permit<Facts.Overwrite> wipeOnRequest(ObservedNode node) {
        return decide(node, givenUp(true)).permit().orElseThrow();
    }

    /** Decides whether a node may be emptied because the operator has removed it from the slot map. */
    public static Verdict<Facts.Overwrite> wipeRemoved(SlotMap map, ObservedNode node) {
        return Gate.decide(subject(map, node), givenUp(map.shardOf(node.id()).isEmpty()));
    }

    /**
     * Decides whether a shard's primary may delete its keys in the slots.
     *
     * @param runId the primary's process
     * @param unclaimed the slots that the shard has received, without their keys, from a lost shard, and has not taken yet
     */
    public static Verdict<Facts.Purge> purge(Shard shard, String runId, SlotSet unclaimed, SlotSet slots) {
        return Gate.decide(
                new Subject(shard.primary().id().hex(), runId, shard.epoch()),
                new Facts.Purge(shard.slots().minus(unclaimed).intersects(slots)));
    }

    /** Decides whether the primary may delete its keys in the slots. */
    public Verdict<Facts.Purge> purge(SlotSet slots) {
        return purge(view.shard(), view.primary().runId(), view.unclaimedSlots(), slots);
    }

    /** Decides whether the primary may serve full syncs. */
    public Verdict<Facts.FullSync> fullSync() {
        boolean hasData = view.shard().state() != ShardState.FORMING
                && !view.shard().slots().isEmpty();
        List<Facts.Overwrite> replicas = view.replicas().stream()
                .filter(replica -> hasData && couldSync(replica))
                .map(replica -> overwrite(replica, false))
                .toList();
        return decide(
                view.primary(),
                new Facts.FullSync(data().originOf(view.primary()), !view.hasPrimaryRestarted(), replicas, false));
    }

    /** Returns the permit for a primary whose data the operator has chosen. */
    public Permit<Facts.FullSync> fullSyncOnRequest() {
        return decide(view.primary(), new Facts.FullSync(data().originOf(view.primary()), false, List.of(), true))
                .permit()
                .orElseThrow();
    }

    /** Returns why the primary must not give this node a full sync, if so. */
    public Optional<WaitReason> fullSyncObstacle(ObservedNode replica) {
        return couldSync(replica) ? wipe(replica).waitReason() : Optional.empty();
    }

    /**
     * Decides whether the primary may let its barred replicas connect again.
     *
     * @param barredByCheckpoint the replicas that the committed checkpoint names as barred
     * @param checkpointPending whether another checkpoint that may name some is under way
     */
    public Verdict<Facts.Unbar> unbar(List<NodeId> barredByCheckpoint, boolean checkpointPending) {
        return decide(view.primary(), new Facts.Unbar(checkpointPending || !barredByCheckpoint.isEmpty()));
    }

    /** A node that is foreign or set aside is never attached. Only gossip could still make it a replica, if it claims slots in a cluster. */
    private boolean couldSync(ObservedNode node) {
        return !node.isReplacedAtAddress()
                && ((data().originOf(node) != Origin.FOREIGN && !data().isSetAside(node))
                        || view.isAttached(node)
                        || (!view.shard().isStandalone() && ShardConditions.claims(view, node)));
    }

    private Facts.Overwrite overwrite(ObservedNode node, boolean deferred) {
        // A shard gives up its data together with its last slot.
        boolean givenUp = view.shard().slots().isEmpty() && node.isUpAs(NodeRole.REPLICA);
        return new Facts.Overwrite(
                data().hasNothingToLose(node),
                data().originOf(node),
                data().relationOfPrimary(node),
                deferred,
                givenUp);
    }

    private static Facts.Overwrite givenUp(boolean requested) {
        return new Facts.Overwrite(false, Origin.UNKNOWN, Optional.empty(), false, requested);
    }

    /** Returns what a permit must be bound to, if it is to apply to the node now. */
    public static Subject subject(SlotMap map, ObservedNode node) {
        return new Subject(
                node.id().hex(),
                node.runId(),
                map.shardOf(node.id()).map(Shard::epoch).orElse(0L));
    }

    private <F extends Facts> Verdict<F> decide(ObservedNode node, F facts) {
        return Gate.decide(
                new Subject(node.id().hex(), node.runId(), view.shard().epoch()), facts);
    }

    private boolean isPrimary(ObservedNode node) {
        return node.id().equals(view.primary().id());
    }

    private ShardData data() {
        return view.data();
    }
}
