package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.candidate.FailoverSettings;
import io.slotkeeper.core.candidate.ReplicaRanking;
import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.failover.RequestChecks.Checked;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the replica for a {@link PromotionRequest} whose shard and primary {@link RequestChecks} has accepted. */
record RequestedCandidate(LoopContext context, ShardDriver driver, PromotionRequest request, ShardView view) {
    Checked choose() {
        Optional<Checked> refusal = request.zone().flatMap(this::checkZone);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        ReplicaRanking ranking = ranking();
        Optional<ObservedNode> named =
                request.to().flatMap(new NodeNames(context)::resolve).flatMap(node -> view.replica(node.id()));
        if (named.isPresent() && (canReinstate(ranking, named.get()) || isLastDetachedCopy(named.get()))) {
            return checkRisks(named.get());
        }
        if (named.isPresent()) {
            RefusalCode code = ranking.exclusion(named.get())
                    .map(RequestedCandidate::codeOf)
                    .orElse(RefusalCode.REPLICA_NOT_IN_SYNC);
            return obstacle(ranking, named.get())
                    .map(text -> Checked.refused(code, "replica " + named.get().name() + " cannot take over: " + text))
                    .orElseGet(() -> checkRisks(named.get()));
        }
        List<ObservedNode> eligible = ranking.eligible().stream()
                .filter(replica ->
                        isInZone(replica) && obstacle(ranking, replica).isEmpty())
                .toList();
        return eligible.stream()
                .filter(replica -> risks(replica).isEmpty())
                .findFirst()
                .or(() -> eligible.stream().findFirst())
                .map(this::checkRisks)
                .orElseGet(() -> Checked.refused(
                        RefusalCode.NO_ELIGIBLE_REPLICA,
                        "no replica of " + view.shard().id() + " can take over: " + reasons(ranking)));
    }

    /** In a shard without a primary, a replica with data can take over whichever node it replicates from. */
    private boolean canReinstate(ReplicaRanking ranking, ObservedNode replica) {
        return !isSwitchover()
                && driver.hasNoPrimary(view)
                && ranking.exclusion(replica).equals(Optional.of(Exclusion.FOLLOWS_ANOTHER))
                && !ranking.excluded().containsKey(replica.id())
                && !Positions.isBlank(view, replica)
                && driver.canTakeOver(replica);
    }

    /** No repair attaches a diverged node of a group, so it is still a fenced primary when the real one is lost. */
    private boolean isLastDetachedCopy(ObservedNode node) {
        return !isSwitchover()
                && view.shard().isStandalone()
                && !view.primary().isUp()
                && node.isUpAs(NodeRole.PRIMARY)
                && view.data().isRecordedAsDiverged(node);
    }

    private boolean isSwitchover() {
        return request.kind() == ElectionKind.SWITCHOVER;
    }

    private boolean isInZone(ObservedNode node) {
        return request.zone().map(node.node().zone()::equals).orElse(true);
    }

    private Optional<Checked> checkZone(String zone) {
        if (isSwitchover() && isInZone(view.primary())) {
            return Optional.of(Checked.refused(
                    RefusalCode.ALREADY_PRIMARY,
                    "the primary of " + view.shard().id() + " is already in zone '" + zone + "'"));
        }
        return view.anyReplica(this::isInZone)
                ? Optional.empty()
                : Optional.of(Checked.refused(
                        RefusalCode.NO_ELIGIBLE_REPLICA, view.shard().id() + " has no replica in zone '" + zone + "'"));
    }

    /** A standby qualifies only if the request names it or its zone. */
    private ReplicaRanking ranking() {
        Map<NodeId, Exclusion> excluded = context.eligibility().notPromotable(view);
        if (request.force()) {
            excluded.values()
                    .removeIf(exclusion -> exclusion == Exclusion.JOINING
                            || (exclusion == Exclusion.DIVERGED && !isSwitchover())
                            || (exclusion == Exclusion.FOREIGN_DATA
                                    && request.to().isPresent()));
        }
        if (request.to().isEmpty() && request.zone().isEmpty()) {
            view.replicas().stream()
                    .filter(context.eligibility()::isStandby)
                    .forEach(replica -> excluded.putIfAbsent(replica.id(), Exclusion.STANDBY));
        }
        boolean lastResort = !isSwitchover()
                && (!view.primary().isUp()
                        || ShardConditions.hasDataConflict(view)
                        || ShardConditions.primaryLacksData(view)
                        || driver.hasNoPrimary(view));
        FailoverSettings settings = context.options().failover();
        return new ReplicaRanking(
                view,
                isSwitchover() ? settings.maxLagBytes() : Long.MAX_VALUE,
                Map.of(),
                excluded,
                lastResort,
                settings.preferredZone());
    }

    private Optional<String> obstacle(ReplicaRanking ranking, ObservedNode replica) {
        return ranking.describeExclusion(replica)
                .or(() -> isSwitchover()
                        ? replicationObstacle(view, replica)
                                .or(() -> SuccessorCheck.shortfall(context.state(), view, replica))
                                .or(() -> driver.switchoverObstacle(view, replica))
                        : Optional.empty());
    }

    /** A guarantee that only a forced failover may give up. The text is a clause. */
    private record Risk(RefusalCode code, String text) {}

    private List<Risk> risks(ObservedNode candidate) {
        if (isSwitchover()) {
            return List.of();
        }
        List<Risk> risks = new ArrayList<>();
        if ((context.eligibility().isStandby(candidate) || context.eligibility().isOutsidePeerLease(candidate.id()))
                && !view.primary().agentAlive()) {
            risks.add(new Risk(
                    RefusalCode.PRIMARY_NOT_FENCED,
                    candidate.name()
                            + (context.eligibility().isStandby(candidate) ? " has priority 0 and" : " has")
                            + " no part in the lease of "
                            + view.primary().name()
                            + ", which keeps accepting writes if it is only cut off; make sure that it has stopped"));
        } else if (!view.primary().agentAlive() && !context.eligibility().canStopWithoutAgent(view)) {
            risks.add(new Risk(
                    RefusalCode.PRIMARY_NOT_FENCED,
                    "no agent holds a lease timer on "
                            + view.primary().name()
                            + ", which keeps accepting writes if it is only cut off; make sure that it has stopped"));
        }
        if (view.data().isForeign(candidate)) {
            risks.add(new Risk(
                    RefusalCode.REPLICA_NOT_IN_SYNC,
                    "the foreign data of " + candidate.name() + " becomes that of " + ShardNames.of(view.shard())));
        }
        if (isLastDetachedCopy(candidate)) {
            risks.add(new Risk(
                    RefusalCode.REPLICA_NOT_IN_SYNC,
                    "the data of " + candidate.name() + " has diverged, so the writes that only "
                            + view.primary().name() + " holds are lost"));
        }
        if (candidate.hasDiverged()) {
            risks.add(new Risk(
                    RefusalCode.REPLICA_NOT_IN_SYNC,
                    "the writes that " + candidate.name() + " has failed to apply are lost"));
        }
        ConfirmedWrites.doubt(view, candidate)
                .ifPresent(doubt -> risks.add(new Risk(
                        RefusalCode.CONFIRMED_WRITES_AT_RISK,
                        "confirmed writes after offset " + candidate.offset() + " of " + candidate.name()
                                + " may be lost, because " + doubt)));
        return risks;
    }

    private Checked checkRisks(ObservedNode candidate) {
        List<Risk> risks = risks(candidate);
        if (!risks.isEmpty() && !request.force()) {
            return Checked.refused(
                    risks.get(0).code(),
                    risks.stream().map(Risk::text).collect(Collectors.joining("; and "))
                            + "; add --force to accept that");
        }
        String givenUp = risks.stream()
                .map(risk -> " It is forced: " + risk.text() + ".")
                .collect(Collectors.joining());
        return new Checked(Optional.empty(), Optional.of(view.shard()), Optional.of(candidate), givenUp);
    }

    /**
     * Returns why the replica cannot be the target of a switchover, if so. Offsets are comparable only within one
     * replication ID, so a switchover to a replica with another ID would lose writes.
     */
    private static Optional<String> replicationObstacle(ShardView view, ObservedNode replica) {
        boolean inSync = replica.follows(view.primary().id()) && view.lagBytes(replica) >= 0;
        return inSync
                ? replica.obstacle()
                        .filter(obstacle -> !isEquallyFull(view, obstacle))
                        .map(obstacle -> "it would reject clients, because " + obstacle.text() + "; "
                                + obstacle.remedy(view.shard()))
                : Optional.of("its replication link to the primary is not up; wait until it is in sync");
    }

    /**
     * Returns whether both nodes have reached {@code maxmemory}. Such a switchover makes nothing worse for clients, and
     * it must remain possible to drain the primary.
     */
    private static boolean isEquallyFull(ShardView view, WriteObstacle ofReplica) {
        return ofReplica == WriteObstacle.MEMORY_FULL
                && view.primary().obstacle().equals(Optional.of(ofReplica));
    }

    private static RefusalCode codeOf(Exclusion exclusion) {
        return switch (exclusion) {
            case AGENT_SILENT, NOT_UP, FAILED_RECENTLY -> RefusalCode.REPLICA_DOWN;
            case STANDBY -> RefusalCode.NO_ELIGIBLE_REPLICA;
            case MAY_LACK_CONFIRMED_WRITES -> RefusalCode.CONFIRMED_WRITES_AT_RISK;
            case DRAINED -> RefusalCode.NODE_DRAINED;
            case NOT_A_REPLICA,
                    FOLLOWS_ANOTHER,
                    NOT_SYNCED,
                    STALE,
                    LAGGING,
                    FORMER_HOLDS_MORE,
                    JOINING,
                    DIVERGED,
                    FOREIGN_DATA,
                    DATA_UNREAD -> RefusalCode.REPLICA_NOT_IN_SYNC;
        };
    }

    private String reasons(ReplicaRanking ranking) {
        return view.replicas().isEmpty()
                ? "the shard has no replicas"
                : view.replicas().stream()
                        .filter(this::isInZone)
                        .map(replica -> replica.name() + ": "
                                + obstacle(ranking, replica).orElse("eligible"))
                        .collect(Collectors.joining(", "));
    }
}
