package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Decision;
import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.candidate.FailoverPlanner;
import io.slotkeeper.core.candidate.LossEstimate;
import io.slotkeeper.core.candidate.PendingReplicas;
import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.loop.EventDeduplicator;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.safety.Verdict;
import io.slotkeeper.core.safety.WaitReason;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Handles a primary that was replaced or demoted without an election. */
final class RoleChanges {
    private final ClusterModel context;
    private final Promotions promotions;
    private final ShardDrivers drivers;
    private final EventDeduplicator events;
    private final FailoverBackoff backoff;
    private final Map<String, Long> noPrimarySince = new HashMap<>();
    private final Map<String, Long> replacedSince = new HashMap<>();

    RoleChanges(ClusterModel context, Promotions promotions, EventDeduplicator events, FailoverBackoff backoff) {
        this.context = context;
        this.promotions = promotions;
        this.drivers = new ShardDrivers(context);
        this.events = events;
        this.backoff = backoff;
    }

    /** Returns whether the shard's primary has lost its role, in which case the ordinary failover rules do not apply. */
    boolean handle(ShardView view) {
        ShardDriver driver = drivers.of(view.shard());
        Optional<ObservedNode> successor = driver.unelectedPrimary(view);
        boolean bothForeign = successor.filter(view.data()::isForeign).isPresent()
                && view.data().isForeign(view.primary());
        if (successor.isPresent() && !bothForeign) {
            return !checkBothReportedAgain(view.primary(), successor.get())
                    || onUnelectedPrimary(view, successor.get());
        }
        replacedSince.remove(view.shard().id());
        if (bothForeign || driver.hasNoPrimary(view)) {
            reinstate(view);
            return true;
        }
        noPrimarySince.remove(view.shard().id());
        return false;
    }

    /**
     * Decides whether to accept a node that has become the primary without an election, or to promote the old primary
     * again.
     *
     * <p>A node that the operator promoted manually has the current data. But a former primary can also win by gossip
     * alone, if it comes back while its successor has no newer claim. All nodes would then sync its outdated data: what
     * it loaded at its start or, if it never stopped, what it held when it was fenced.
     *
     * @return false if the node is not accepted, and the ordinary failover rules must find another
     */
    private boolean onUnelectedPrimary(ShardView view, ObservedNode successor) {
        Verdict<Facts.Succession> verdict = view.evidence().succession(successor);
        verdict.permit().ifPresent(permit -> acceptSuccessor(view, permit));
        if (verdict.waitReason().equals(Optional.of(WaitReason.MAY_LACK_CONFIRMED_WRITES))) {
            electWithConfirmedWrites(view);
        } else if (verdict.waitReason().filter(WaitReason::protectsData).isPresent()) {
            if (!view.primary().isUpAs(NodeRole.REPLICA)) {
                return false;
            }
            if (!backoff.isBackingOff(view.shard())) {
                elect(
                        view,
                        view.primary(),
                        view.primary().name() + " was demoted to a replica of " + successor.name()
                                + ", which may lack some of its data. The demoted primary is promoted again.");
            }
        }
        return true;
    }

    /**
     * Elects a primary for a shard that has none. Waits one silence timeout first, so that all nodes have reported: the
     * operator may have promoted one of them manually.
     */
    private void reinstate(ShardView view) {
        String shard = view.shard().id();
        long since = noPrimarySince.computeIfAbsent(shard, id -> context.now().nanos());
        if (!context.haveAllReportedSince(view.shard(), since)) {
            return;
        }
        if (view.checkpoint().isPresent()) {
            electWithConfirmedWrites(view);
            return;
        }
        if (view.anyNode(node -> view.data().originOf(node) == Origin.UNREAD)) {
            return;
        }
        ObservedNode candidate = chooseByData(view);
        if (view.data().isForeign(candidate)) {
            askOperator(view, "no node that is up has its data", " --to NODE --force");
        } else if (hasOnlyLoadedData(view, candidate)
                && PendingReplicas.reasonToWait(view, candidate).isPresent()) {
            askOperator(view, SkipReason.REPLICA_AWAITED, "a replica that has not reported may have newer data", "");
        } else if (!drivers.of(view.shard()).canTakeOver(candidate)) {
            askOperator(view, candidate.name() + " cannot be promoted because it is a replica of no node", "");
        } else if (!candidate.equals(view.primary()) && context.eligibility().isStandby(candidate)) {
            askOperator(
                    view,
                    "only " + candidate.name() + ", which has priority 0, has its data",
                    " --to " + candidate.node().agent());
        } else if (!backoff.isBackingOff(view.shard())) {
            reinstate(view, candidate);
        }
    }

    /** Elects a node that provably has all confirmed writes, after the primary has lost its role without an election. */
    private void electWithConfirmedWrites(ShardView view) {
        Map<NodeId, Exclusion> excluded = context.eligibility().notPromotableAutomatically(view);
        Optional<ObservedNode> candidate = view.primary().isUpWithState()
                        && ConfirmedWrites.doubt(view, view.primary()).isEmpty()
                ? Optional.of(view.primary())
                : view.replicas().stream()
                        .filter(replica -> replica.isUpAs(NodeRole.REPLICA) && !excluded.containsKey(replica.id()))
                        .max(Comparator.comparingLong(ObservedNode::offset));
        if (candidate.isEmpty()) {
            String problem = ShardNames.capitalized(view.shard())
                    + " has no primary, and no node is known to have all confirmed writes.";
            events.onDecision(
                    view.shard().id(),
                    new Decision.Skip(
                            new Finding(AnalysisCode.WRONG_PRIMARY, problem),
                            SkipReason.CONFIRMED_WRITES_AT_RISK,
                            problem + " " + FailoverPlanner.forceAdvice(view)));
        } else if (!backoff.isBackingOff(view.shard())) {
            reinstate(view, candidate.get());
        }
    }

    /** A demoted primary that has kept running has all of the shard's writes. */
    private static boolean hasOnlyLoadedData(ShardView view, ObservedNode candidate) {
        return !candidate.equals(view.primary())
                || (view.isPrimaryUnverified()
                        && candidate
                                .reportedState()
                                .filter(view.committed()::isRecordedProcess)
                                .isEmpty());
    }

    private void askOperator(ShardView view, String obstacle, String flags) {
        askOperator(view, SkipReason.NO_ELIGIBLE_REPLICA, obstacle, flags);
    }

    private void askOperator(ShardView view, SkipReason reason, String obstacle, String flags) {
        String shard = view.shard().id();
        String problem = "Shard " + shard + " has no primary, and " + obstacle + ".";
        String remedy = " `slotkeeper failover " + shard + flags
                + "` promotes another node; writes that the promoted node has not received are lost.";
        Finding finding = new Finding(AnalysisCode.WRONG_PRIMARY, problem);
        events.onDecision(shard, new Decision.Skip(finding, reason, problem + remedy));
    }

    private void reinstate(ShardView view, ObservedNode candidate) {
        String text = view.primary().name() + " was demoted, and " + ShardNames.of(view.shard()) + " has no primary. "
                + (candidate.equals(view.primary())
                        ? "The demoted primary is promoted again."
                        : candidate.name() + " still has data and is promoted.");
        elect(view, candidate, text);
    }

    /**
     * Returns the node to promote: the demoted primary, unless a replica has data that the primary has lost. In that case, returns the replica with the newest data, and a standby only if no other has any.
     */
    private ObservedNode chooseByData(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.isUpAs(NodeRole.REPLICA) && !Positions.isBlank(view, replica))
                .filter(replica -> !view.data().isForeign(replica))
                .filter(replica -> Positions.isBlank(view, view.primary())
                        || view.data().isForeign(view.primary())
                        || (view.isPrimaryUnverified() && view.data().hasMoreThanPrimary(replica)))
                .max(Comparator.comparing(
                                (ObservedNode replica) -> !context.eligibility().isStandby(replica))
                        .thenComparingLong(view.data()::countIncluded)
                        .thenComparingLong(ObservedNode::offset))
                .orElse(view.primary());
    }

    /**
     * Proposes the election for a demoted primary's shard. The data loss is unknown (-1), unless the demoted primary
     * itself is elected and has not restarted.
     */
    private void elect(ShardView view, ObservedNode candidate, String text) {
        long loss = candidate.equals(view.primary()) && !view.isPrimaryUnverified() ? 0 : -1;
        promotions.elect(
                promotions.record(
                        view.shard(),
                        candidate,
                        ElectionKind.FAILOVER,
                        "PRIMARY_DEMOTED",
                        loss,
                        loss == 0 ? text : text + " " + LossEstimate.summary(loss)),
                PromotionTimes.now(context.now(), candidate));
    }

    /**
     * Returns whether both nodes have sent a report since the role change was first noticed, and records that time on
     * the first call. Earlier reports may predate the election of the current primary. For example, a new leader's last
     * report of a primary that was cut off may still show it as a replica.
     */
    private boolean checkBothReportedAgain(ObservedNode primary, ObservedNode successor) {
        String shard =
                context.state().map().shardOf(primary.id()).map(Shard::id).orElseThrow();
        long since = replacedSince.computeIfAbsent(shard, id -> context.now().nanos());
        return Stream.of(primary, successor)
                .allMatch(node -> context.sessionOf(node.node())
                        .filter(session -> session.receivedNanos() - since > 0)
                        .isPresent());
    }

    /**
     * Updates the slot map to a promotion that has already happened. Undoing the promotion would lose the writes that
     * the new primary has accepted.
     */
    private void acceptSuccessor(ShardView view, Permit<Facts.Succession> permit) {
        ObservedNode successor =
                view.replica(new NodeId(permit.subject().node())).orElseThrow();
        String text = successor.name() + " became the primary of " + ShardNames.of(view.shard())
                + " without an election, and " + view.primary().name()
                + " " + drivers.of(view.shard()).describeReplacedPrimary(view)
                + (view.primary().isUp() && successor.reports(ReportedNodeState::isUnverified)
                        ? " The new primary started from the data on its disk, so writes that only the old primary holds may be lost."
                        : "");
        PromotionTimes times = PromotionTimes.now(context.now(), successor);
        promotions.elect(
                promotions.record(view.shard(), successor, ElectionKind.FAILOVER, Election.PRIMARY_REPLACED, -1, text),
                times);
    }
}
