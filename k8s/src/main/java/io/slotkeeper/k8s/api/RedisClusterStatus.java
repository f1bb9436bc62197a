package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;

/**
 * The observed state of a cluster, as of the last reconciliation.
 *
 * @param observedGeneration the generation of the spec that this status describes
 * @param replicas the number of shards in the slot map; the scale subresource dictates the field name
 * @param selector the label selector of the Redis pods
 * @param mapVersion the version of the slot map; null until a coordinator has answered
 * @param leader the leading coordinator; null while there is none
 * @param shards the shards in the slot map
 * @param update the steps of a rolling update that are in progress
 * @param operation the operation that the coordinators are running; null if there is none
 * @param users the ACL users that are managed because the spec listed them; those that the spec no longer lists are
 *     removed
 * @param lastBackup the completion time of the last successful scheduled backup, in UTC; null if there is none
 * @param conditions Ready, Progressing, Degraded, ScalingBlocked, UpdateBlocked, BackupFailed and PodsColocated
 */
public record RedisClusterStatus(
        @JsonPropertyDescription("Generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription("Number of shards in the slot map, for the scale subresource.") @StatusReplicas
        Integer replicas,

        @JsonPropertyDescription("Label selector of the Redis pods.") @LabelSelector
        String selector,

        @JsonPropertyDescription("Version of the slot map.") Long mapVersion,
        @JsonPropertyDescription("The leading coordinator.") String leader,

        @JsonPropertyDescription("The shards in the slot map.")
        List<ShardSummary> shards,

        @JsonPropertyDescription("Pods that a rolling update has replaced and that are not yet back in sync.")
        List<UpdateStep> update,

        @JsonPropertyDescription("The operation that the coordinators are running, if any.")
        OperationSummary operation,

        @JsonPropertyDescription("ACL users that are managed through spec.users.")
        List<String> users,

        @JsonPropertyDescription("Completion time of the last successful scheduled backup, in UTC.")
        String lastBackup,

        @JsonPropertyDescription(
                "The conditions Ready, Progressing, Degraded, ScalingBlocked, UpdateBlocked, BackupFailed and PodsColocated.")
        List<Condition> conditions) {
    public RedisClusterStatus {
        shards = shards == null ? List.of() : List.copyOf(shards);
        update = update == null ? List.of() : List.copyOf(update);
        users = users == null ? List.of() : List.copyOf(users);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }

    /** Returns the status of a cluster that has not been reconciled yet. */
    public static RedisClusterStatus empty() {
        return new RedisClusterStatus(null, null, null, null, null, null, null, null, null, null, null);
    }

    /** Returns a copy with a different list of users. */
    public RedisClusterStatus withUsers(List<String> newUsers) {
        return new RedisClusterStatus(
                observedGeneration,
                replicas,
                selector,
                mapVersion,
                leader,
                shards,
                update,
                operation,
                newUsers,
                lastBackup,
                conditions);
    }

    /**
     * A shard in the slot map.
     *
     * @param id the shard ID that the coordinators assigned, for example {@code s1}
     * @param state the state in the slot map
     * @param primary the name of the primary's pod
     * @param slots the number of slots that the shard owns
     */
    public record ShardSummary(
            @JsonPropertyDescription("Shard ID that the coordinators assigned, such as s1.")
            String id,

            @JsonPropertyDescription("State of the shard: forming, active, failing-over, switching-over or lost.")
            String state,

            @JsonPropertyDescription("Name of the primary's pod.")
            String primary,

            @JsonPropertyDescription("Number of slots that the shard owns.")
            Integer slots) {}

    /**
     * A pod that a rolling update has deleted so that its StatefulSet recreates it from the new template.
     *
     * @param pod the name of the pod
     * @param uid the UID of the deleted pod
     * @param since the time of the deletion, in UTC
     */
    public record UpdateStep(
            @JsonPropertyDescription("Name of the pod.") String pod,

            @JsonPropertyDescription("UID of the pod that was deleted.")
            String uid,

            @JsonPropertyDescription("Time at which the pod was deleted, in UTC.")
            String since) {}

    /**
     * A long-running operation of the coordinators.
     *
     * @param id the operation ID
     * @param kind for example {@code add-shard}
     * @param state {@code queued}, {@code running}, {@code paused} or {@code aborting}
     * @param progress for example {@code 512 of 4096 slots}
     * @param text a description of the operation
     */
    public record OperationSummary(
            @JsonPropertyDescription("Operation ID, as listed by slotkeeper operations.")
            Long id,

            @JsonPropertyDescription("Kind of operation, such as add-shard.")
            String kind,

            @JsonPropertyDescription("State of the operation: queued, running, paused or aborting.")
            String state,

            @JsonPropertyDescription("Progress, such as 512 of 4096 slots.")
            String progress,

            @JsonPropertyDescription("Description of the operation.")
            String text) {}
}
