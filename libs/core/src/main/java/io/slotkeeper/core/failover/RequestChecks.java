package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardAnalyzer;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.NodeNames;
import io.slotkeeper.core.decide.Exclusion;
import io.slotkeeper.core.decide.ReplicaRanking;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.record.ProposalSubject;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Validates a {@link PromotionRequest} against the slot map and the node reports, and chooses the candidate. */
final class RequestChecks {
    private final LoopContext context;
    private final ShardDrivers drivers;
    private final NodeNames names;

    /** The result of the validation: either a refusal, or the shard and the replica to promote. */
    record Checked(Optional<Result.Refused> refusal, Optional<Shard> shard, Optional<NodeSight> candidate) {
        static Checked refused(RefusalCode code, String text) {
            return new Checked(Optional.of(new Result.Refused(code, text)), Optional.empty(), Optional.empty());
        }
    }

    RequestChecks(LoopContext context, ShardDrivers drivers) {
        this.context = context;
        this.drivers = drivers;
        this.names = new NodeNames(context);
    }

    Checked check(PromotionRequest request) {
        Shard shard = context.state().map().shard(request.shard()).orElse(null);
        if (shard == null) {
            return Checked.refused(
                    RefusalCode.UNKNOWN_SHARD, context.state().map().noShard(request.shard()));
        }
        if (!context.inCharge()) {
            return Checked.refused(
                    RefusalCode.NOT_IN_CHARGE,
                    "Slotkeeper does not manage this cluster (mode: " + context.custody().charge().label() + ") and cannot promote a replica; adopt the cluster first, or use CLUSTER FAILOVER");
        }
        if (shard.state() == ShardState.FORMING) {
            return Checked.refused(
                    RefusalCode.CLUSTER_NOT_FORMED,
                    "shard " + shard.id() + " is still forming; wait until it is active");
        }
        if (shard.state() != ShardState.ACTIVE || context.isProposing(ProposalSubject.shard(shard.id()))) {
            return Checked.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "shard " + shard.id() + " is already " + shard.state().label() + "; wait until it is active again");
        }
        if (request.kind() == ElectionKind.SWITCHOVER && context.isHandingOver(shard.id())) {
            return Checked.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "writes to shard " + shard.id() + " are paused for the cutover of a slot migration; try again in a second");
        }
        if (context.state().operations().undecided().contains(shard.id())) {
            return Checked.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "an atomic slot migration of shard " + shard.id() + " is in progress; try again in a second");
        }
        ShardView view = context.view(shard);
        Checked checked = checkPrimary(request, view)
                .or(() -> checkTarget(request, shard))
                .orElseGet(() -> choose(request, view));
        boolean switchover = request.kind() == ElectionKind.SWITCHOVER;
        return switchover && checked.refusal().isEmpty() && view.isPrimaryUnverified() ? unverified(view) : checked;
    }

    /**
     * Refuses a switchover from a primary with unverified data. After a switchover that data would count as verified,
     * and would overwrite a replica that has more.
     */
    private static Checked unverified(ShardView view) {
        return Checked.refused(
                RefusalCode.OPERATION_IN_PROGRESS,
                "primary " + view.primary().name() + " has restarted, and its data has not been compared with all"
                        + " replicas yet; try again in a second, or see `slotkeeper status`");
    }

    /**
     * Returns the shard if the request resolves a data conflict in favour of the current primary. The operator does
     * that with a failover that names the primary itself.
     */
    Optional<Shard> keepsPrimary(PromotionRequest request) {
        return context.state()
                .map()
                .shard(request.shard())
                .filter(shard -> context.leader() && context.inCharge() && request.kind() == ElectionKind.FAILOVER)
                .filter(shard -> request.to()
                        .flatMap(names::present)
                        .filter(shard.primary()::equals)
                        .isPresent())
                .filter(shard -> shard.state() == ShardState.ACTIVE
                        && !context.isProposing(ProposalSubject.shard(shard.id()))
                        && isUndecided(context.view(shard)));
    }

    /**
     * Returns whether the shard has a data conflict: Slotkeeper cannot determine whether the primary's data or a
     * replica's should be kept.
     */
    private static boolean isUndecided(ShardView view) {
        return ShardAnalyzer.analyze(view).stream().anyMatch(finding -> finding.code() == AnalysisCode.COPY_WITHHELD)
                || view.anyReplica(replica -> Evidence.clingsToKeys(view, replica));
    }

    private Optional<Checked> checkPrimary(PromotionRequest request, ShardView view) {
        NodeSight primary = view.primary();
        if (request.kind() == ElectionKind.SWITCHOVER && !primary.isUpAs(NodeRole.PRIMARY)) {
            return Optional.of(Checked.refused(
                    RefusalCode.PRIMARY_DOWN,
                    "primary " + primary.name() + " does not answer, and a switchover needs a running primary; use failover"));
        }
        return request.kind() == ElectionKind.FAILOVER
                ? unfenceable(view).map(why -> Checked.refused(RefusalCode.PRIMARY_NOT_FENCED, why))
                : Optional.empty();
    }

    /**
     * Returns why the primary could keep accepting writes after a promotion, which would be a split-brain. Empty in
     * these cases:
     *
     * <ul>
     *   <li>its agent can fence or kill it;
     *   <li>its process is down;
     *   <li>its agent is silent and the node is unreachable, so that its lease expires.
     * </ul>
     */
    private static Optional<String> unfenceable(ShardView view) {
        NodeSight primary = view.primary();
        String start = "primary " + primary.name() + " may still accept writes: ";
        if (canBeFenced(primary) || primary.isGone() || isToBeKilled(primary)) {
            return Optional.empty();
        }
        if (primary.isUnusable()) {
            return Optional.of(start + "its agent cannot manage it, because " + primary.report().orElseThrow().problem().text() + "; or stop the node, so that a replica takes over");
        }
        if (primary.agentAlive()) {
            return Optional.of(start + "it does not answer its agent, and the agent cannot kill it; stop its process or" + " container, so that a replica takes over");
        }
        if (!primary.agentLost()) {
            return Optional.of(
                    start + "the current leader has not received a heartbeat from its agent yet; try again in a few seconds");
        }
        if (!primary.isGuarded() && Evidence.replicaSeesPrimary(view)) {
            return Optional.of(start
                    + "no agent enforces its lease, and its replicas can still reach it; stop the node, so that a replica takes over");
        }
        return primary.reachable().filter(reached -> !reached).isPresent()
                ? Optional.empty()
                : Optional.of(
                        start + "its agent has stopped sending heartbeats, but the node still answers; restart the agent, or stop the node so that a" + " replica takes over");
    }

    /**
     * Returns whether the primary accepts the {@code CONFIG SET} that fences it. A server accepts that command even
     * while it loads its data.
     */
    static boolean canBeFenced(NodeSight primary) {
        return primary.isUp()
                || (primary.isIn(ProcessState.LOADING) && !primary.runId().isEmpty());
    }

    /** Returns whether the primary does not answer and its agent can kill it. */
    static boolean isToBeKilled(NodeSight primary) {
        return !primary.isUp()
                && !primary.isUnusable()
                && primary.canBeKilled()
                && primary.isIn(ProcessState.HUNG, ProcessState.BUSY, ProcessState.SILENT, ProcessState.UNKNOWN);
    }

    private Optional<Checked> checkTarget(PromotionRequest request, Shard shard) {
        if (request.to().isEmpty()) {
            return Optional.empty();
        }
        String to = request.to().get();
        Optional<Node> named = names.present(to);
        if (named.isEmpty()) {
            return Optional.of(Checked.refused(
                    RefusalCode.UNKNOWN_NODE,
                    "there is no node or agent '" + to + "'; the replicas of " + shard.id() + " are " + replicas(shard)));
        }
        if (shard.primary().id().equals(named.get().id())) {
            return Optional.of(Checked.refused(
                    RefusalCode.ALREADY_PRIMARY,
                    "'" + to + "' is already the primary of " + shard.id() + "; name one of its replicas: "
                            + replicas(shard)));
        }
        return shard.replica(named.get().id()).isPresent()
                ? Optional.empty()
                : Optional.of(Checked.refused(
                        RefusalCode.NOT_A_REPLICA,
                        "'" + to + "' is not a replica of " + shard.id() + "; its replicas are " + replicas(shard)));
    }

    private Checked choose(PromotionRequest request, ShardView view) {
        ShardDriver driver = drivers.of(view.shard());
        long maxLag = request.kind() == ElectionKind.SWITCHOVER
                ? context.options().failover().maxLagBytes()
                : Long.MAX_VALUE;
        ReplicaRanking ranking = new ReplicaRanking(
                view,
                maxLag,
                Map.of(),
                context.notPromotable(),
                request.kind() == ElectionKind.FAILOVER
                        && (!view.primary().isUp()
                                || isUndecided(view)
                                || Evidence.restartedEmpty(view)
                                || driver.isLeaderless(view)));
        Function<NodeSight, Optional<String>> linked = replica -> request.kind() == ElectionKind.SWITCHOVER
                ? unlinked(view, replica).or(() -> driver.switchoverObstacle(view, replica))
                : Optional.empty();
        Optional<NodeSight> wanted = request.to().flatMap(names::present).flatMap(to -> view.replicas().stream()
                .filter(r -> r.id().equals(to.id()))
                .findFirst());
        if (wanted.isPresent()) {
            return checkWanted(ranking, linked, wanted.get());
        }
        return ranking.eligible().stream()
                .filter(r -> linked.apply(r).isEmpty())
                .findFirst()
                .map(best -> accepted(view, best))
                .orElseGet(() -> Checked.refused(
                        RefusalCode.NO_ELIGIBLE_REPLICA,
                        "no replica of " + view.shard().id() + " can take over" + reasons(ranking, linked)));
    }

    private static Checked checkWanted(
            ReplicaRanking ranking, Function<NodeSight, Optional<String>> linked, NodeSight wanted) {
        Optional<Exclusion> exclusion = ranking.exclusion(wanted);
        Optional<String> why = exclusion.map(Exclusion::text).or(() -> linked.apply(wanted));
        RefusalCode code = exclusion.map(RequestChecks::codeOf).orElse(RefusalCode.REPLICA_NOT_IN_SYNC);
        return why.map(text -> Checked.refused(code, "replica " + wanted.name() + " cannot take over: " + text))
                .orElseGet(() -> accepted(ranking.view(), wanted));
    }

    /**
     * Returns why the replica cannot be the target of a switchover, if so. Offsets are comparable only within one
     * replication ID, so a switchover to a replica with another ID would lose writes.
     */
    private static Optional<String> unlinked(ShardView view, NodeSight replica) {
        boolean linked = replica.follows(view.primary().id()) && view.lagBytes(replica) >= 0;
        return linked
                ? replica.obstacle()
                        .filter(obstacle -> !isEquallyFull(view, obstacle))
                        .map(obstacle -> "it would reject clients, because " + obstacle.text() + "; " + obstacle.remedy())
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

    private static Checked accepted(ShardView view, NodeSight candidate) {
        return new Checked(Optional.empty(), Optional.of(view.shard()), Optional.of(candidate));
    }

    private static RefusalCode codeOf(Exclusion exclusion) {
        return switch (exclusion) {
            case AGENT_SILENT, NOT_UP, FAILED_RECENTLY -> RefusalCode.REPLICA_DOWN;
            case DRAINED -> RefusalCode.NODE_DRAINED;
            case NOT_A_REPLICA, FOLLOWS_ANOTHER, NOT_SYNCED, CUT_OFF, LAGGING, FORMER_HOLDS_MORE, JOINING ->
                RefusalCode.REPLICA_NOT_IN_SYNC;
        };
    }

    private static String reasons(ReplicaRanking ranking, Function<NodeSight, Optional<String>> linked) {
        if (ranking.view().replicas().isEmpty()) {
            return ": the shard has no replicas";
        }
        return ": "
                + ranking.view().replicas().stream()
                        .map(r -> r.name() + ": "
                                + ranking.exclusion(r)
                                        .map(Exclusion::text)
                                        .or(() -> linked.apply(r))
                                        .orElse("eligible"))
                        .collect(Collectors.joining(", "));
    }

    private static String replicas(Shard shard) {
        return shard.replicas().isEmpty()
                ? "none"
                : shard.replicas().stream()
                        .map(n -> n.agent() + " (" + n.id().hex() + ")")
                        .collect(Collectors.joining(", "));
    }
}
