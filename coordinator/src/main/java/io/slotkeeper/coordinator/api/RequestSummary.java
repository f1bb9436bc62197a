package io.slotkeeper.coordinator.api;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.LostWritesAction;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Request;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a request asks for.
 *
 * @param shard the only shard or group that the request can affect; empty if there are several, or none is known
 * @param text the action, as the object of "requested"
 */
record RequestSummary(Optional<String> shard, String text, Effect effect) {
    private static final Pattern RECORD_TIME = Pattern.compile("-\\d{8}-\\d{6}$");

    /** How a request that is not refused changes the cluster. */
    enum Effect {
        NONE,
        /** It has changed something if it has added to the history. Programs repeat such requests to be sure. */
        IF_IN_HISTORY,
        ALWAYS
    }

    static RequestSummary of(Request<?> request, ClusterState state) {
        return switch (request) {
            case PromotionRequest promotion -> {
                String kind = promotion.kind() == ElectionKind.SWITCHOVER ? "a switchover" : "a failover";
                yield ofShard(promotion.shard(), kind + (promotion.force() ? " with force" : ""), promotion.dryRun());
            }
            case ManagementRequest(var action, boolean dryRun, var group) ->
                ofShard(group.orElse(""), "`" + action.label() + "`", dryRun);
            case DrillRequest(var fault, String target, long forMillis, boolean dryRun) ->
                new RequestSummary(
                        fault.target() == DrillFault.Target.SHARD ? Optional.of(target) : shardOf(target, state),
                        "the drill " + ApiJson.label(fault),
                        dryRun ? Effect.NONE : Effect.ALWAYS);
            case OperationRequest.Control(long id, var action, long keysPerSecond) ->
                new RequestSummary(
                        state.operations()
                                .find(id)
                                .map(operation -> operation.plan().shard())
                                .filter(shard -> !shard.isEmpty()),
                        "to " + ApiJson.label(action) + " operation " + id,
                        Effect.ALWAYS);
            case OperationRequest.Start start ->
                ofShard(
                        onlyShardOf(start, state),
                        "the operation " + start.kind().label(),
                        start.dryRun());
            case MaintenanceRequest.Pause pause -> ofShard(pause.shard(), "a maintenance pause", false);
            case MaintenanceRequest.Resume resume -> ofShard(resume.shard(), "the end of a maintenance pause", false);
            case MaintenanceRequest.Drain drain ->
                ofShard(shardOf(drain.node(), state).orElse(""), "a drain of " + drain.node(), drain.dryRun());
            case MaintenanceRequest.ExclusiveDrain exclusive -> of(exclusive.drain(), state);
            case MaintenanceRequest.Undrain undrain ->
                ofShard(shardOf(undrain.node(), state).orElse(""), "the end of the drain of " + undrain.node(), false);
            case MaintenanceRequest.Reassign reassign ->
                ofShard(reassign.shard(), "the reassignment of the slots", reassign.dryRun());
            case MaintenanceRequest.Declare declare ->
                ofShard(
                        Declared.groupOf(declare.name()).orElse(""),
                        "a change of the " + Declared.label(Declared.withoutGroup(declare.name())),
                        declare.dryRun());
            case MaintenanceRequest.ReportBackup report -> ofShard(report.group(), "to record a backup", true);
            case MaintenanceRequest.AccessLostWrites access ->
                new RequestSummary(
                        shardOf(RECORD_TIME.matcher(access.id()).replaceFirst(""), state),
                        "to " + ApiJson.label(access.action()) + " the lost writes " + access.id(),
                        access.action() == LostWritesAction.READ ? Effect.NONE : Effect.ALWAYS);
            default -> throw new IllegalArgumentException("no caller sends " + request);
        };
    }

    /** Returns the only shard that an operation affects; empty if there are several, or none is known. */
    private static String onlyShardOf(OperationRequest.Start start, ClusterState state) {
        // The planner refuses to add a spare to a group that its agent does not name.
        Set<String> shards = start.nodes().stream()
                .map(node ->
                        shardOf(node, state).orElse(start.kind() == OperationKind.ADD_REPLICA ? start.shard() : ""))
                .collect(Collectors.toCollection(HashSet::new));
        if (!start.shard().isEmpty()) {
            shards.add(start.shard());
        }
        return shards.size() == 1 ? shards.iterator().next() : "";
    }

    private static RequestSummary ofShard(String shard, String text, boolean changesNothing) {
        return new RequestSummary(
                Optional.of(shard).filter(id -> !id.isEmpty()),
                text,
                changesNothing ? Effect.NONE : Effect.IF_IN_HISTORY);
    }

    private static Optional<String> shardOf(String node, ClusterState state) {
        return state.nodesNamed(node)
                .flatMap(named -> state.map().shardOf(named.id()).stream())
                .map(Shard::id)
                .findFirst();
    }

    /** Returns the action with its shard. Names come from the caller, so control characters are replaced. */
    String describe() {
        return (text + shard.map(id -> " for " + id).orElse("")).replaceAll("\\p{Cntrl}", "?");
    }
}
