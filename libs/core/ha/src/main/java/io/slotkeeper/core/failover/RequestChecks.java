package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.Optional;
import java.util.stream.Collectors;

/** Validates a {@link PromotionRequest} against the slot map and the node reports, and chooses the candidate. */
final class RequestChecks {
    private final LoopContext context;
    private final ShardDrivers drivers;
    private final NodeNames names;

    /** The result of the validation: either a refusal, or the shard and the replica to promote.
     *
     * @param givenUp sentences about the guarantees that a forced failover gives up, each after a space
     */
    record Checked(
            Optional<Result.Refused> refusal, Optional<Shard> shard, Optional<ObservedNode> candidate, String givenUp) {
        static Checked refused(RefusalCode code, String text) {
            return new Checked(Optional.of(new Result.Refused(code, text)), Optional.empty(), Optional.empty(), "");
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
                    RefusalCode.UNKNOWN_SHARD, context.state().map().unknownShardMessage(request.shard()));
        }
        if (!context.isManaging(shard)) {
            return Checked.refused(
                    RefusalCode.NOT_IN_CHARGE,
                    NotManaging.refusal(context, shard, "promote a replica") + nativeFailoverHint());
        }
        if (shard.state() == ShardState.FORMING) {
            return Checked.refused(
                    RefusalCode.CLUSTER_NOT_FORMED,
                    ShardNames.of(shard) + " is still forming; wait until it is active");
        }
        if (shard.state() != ShardState.ACTIVE || context.isProposing(ProposalSubject.shard(shard.id()))) {
            return Checked.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    ShardNames.of(shard) + " is already " + shard.state().label() + "; wait until it is active again");
        }
        if (request.kind() == ElectionKind.SWITCHOVER && context.isInCutover(shard.id())) {
            return Checked.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "writes to shard " + shard.id()
                            + " are paused for the cutover of a slot migration; try again in a second");
        }
        ShardView view = context.view(shard);
        Checked checked = checkPrimary(request, view)
                .or(() -> checkTarget(request, shard))
                .orElseGet(() -> new RequestedCandidate(context, drivers.of(shard), request, view).choose());
        boolean switchover = request.kind() == ElectionKind.SWITCHOVER;
        return switchover && checked.refusal().isEmpty() && view.isPrimaryUnverified() ? unverified(view) : checked;
    }

    /** Suggests the servers' own failover, which is safe only while no coordinator group manages the nodes. */
    private String nativeFailoverHint() {
        boolean unmanaged = context.management().mode() == ManagementMode.OBSERVING && !context.isSuperseded();
        return unmanaged ? ", or use CLUSTER FAILOVER" : "";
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
    Optional<Shard> shardKeepingPrimary(PromotionRequest request) {
        return context.state()
                .map()
                .shard(request.shard())
                .filter(shard -> context.leader() && context.isManaging() && request.kind() == ElectionKind.FAILOVER)
                .filter(shard -> shard.state() == ShardState.ACTIVE
                        && !context.isProposing(ProposalSubject.shard(shard.id()))
                        && keepsPrimary(request, context.view(shard)));
    }

    /** Only a forced request gives up a replica that may just be starting. It needs no name, if no other data is in question. */
    private boolean keepsPrimary(PromotionRequest request, ShardView view) {
        boolean postponed = request.force() && ShardConditions.fullSyncPostponed(view);
        if (request.to().isEmpty()) {
            return postponed
                    && request.zone().isEmpty()
                    && !ShardConditions.primaryLacksData(view)
                    && !view.anyReplica(
                            replica -> replica.isUpWithState() && ShardConditions.mayOverwrite(view, replica));
        }
        return request.to()
                        .flatMap(names::resolve)
                        .equals(Optional.of(view.primary().node()))
                && (postponed || ShardConditions.hasDataConflict(view));
    }

    private Optional<Checked> checkPrimary(PromotionRequest request, ShardView view) {
        ObservedNode primary = view.primary();
        if (request.kind() == ElectionKind.SWITCHOVER && !primary.isUpAs(NodeRole.PRIMARY)) {
            return Optional.of(Checked.refused(
                    RefusalCode.PRIMARY_DOWN,
                    "primary " + primary.name()
                            + " does not answer, and a switchover needs a running primary; use failover"));
        }
        if (request.kind() == ElectionKind.SWITCHOVER
                && primary.obstacle().equals(Optional.of(WriteObstacle.CLUSTER_CONFIG_FAILS))) {
            return Optional.of(Checked.refused(
                    RefusalCode.WRONG_STATE,
                    "primary " + primary.name() + " cannot save its nodes.conf, so it would exit when its role changes;"
                            + " free space on its disk, or accept that with `slotkeeper failover "
                            + view.shard().id() + "`"));
        }
        return request.kind() == ElectionKind.FAILOVER
                ? fenceObstacle(view).map(reason -> Checked.refused(RefusalCode.PRIMARY_NOT_FENCED, reason))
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
    private static Optional<String> fenceObstacle(ShardView view) {
        ObservedNode primary = view.primary();
        String prefix = "primary " + primary.name() + " may still accept writes: ";
        if (canBeFenced(primary) || primary.isDown() || mustBeKilled(primary)) {
            return Optional.empty();
        }
        if (primary.isUnusable()) {
            return Optional.of(prefix + "its agent cannot manage it, because "
                    + primary.report().orElseThrow().problem().text()
                    + "; or stop the node, so that a replica takes over");
        }
        if (primary.agentAlive()) {
            return Optional.of(
                    prefix + "it does not answer its agent, and the agent cannot kill it; stop its process or"
                            + " container, so that a replica takes over");
        }
        if (!primary.agentLost()) {
            return Optional.of(prefix
                    + "the current leader has not received a heartbeat from its agent yet; try again in a few seconds");
        }
        if (!primary.stopsWithoutLease() && ShardConditions.replicaSeesPrimary(view)) {
            return Optional.of(
                    prefix
                            + "no agent enforces its lease, and its replicas can still reach it; stop the node, so that a replica takes over");
        }
        return primary.reachable().filter(reached -> !reached).isPresent()
                ? Optional.empty()
                : Optional.of(prefix
                        + "its agent has stopped sending heartbeats, but the node still answers; restart the agent, or stop the node so that a"
                        + " replica takes over");
    }

    /**
     * Returns whether the primary accepts the {@code CONFIG SET} that fences it. A server accepts that command even
     * while it loads its data.
     */
    static boolean canBeFenced(ObservedNode primary) {
        return primary.isUp()
                || (primary.isIn(ProcessState.LOADING) && !primary.runId().isEmpty());
    }

    /** Returns whether the primary does not answer and its agent can kill it. */
    static boolean mustBeKilled(ObservedNode primary) {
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
        Optional<Node> named = names.resolve(to);
        if (named.isEmpty()) {
            return Optional.of(Checked.refused(
                    RefusalCode.UNKNOWN_NODE,
                    "there is no node or agent '" + to + "'; the replicas of " + shard.id() + " are "
                            + replicas(shard)));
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

    private static String replicas(Shard shard) {
        return shard.replicas().isEmpty()
                ? "none"
                : shard.replicas().stream()
                        .map(n -> n.agent() + " (" + n.id().hex() + ")")
                        .collect(Collectors.joining(", "));
    }
}
