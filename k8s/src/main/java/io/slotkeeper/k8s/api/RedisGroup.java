package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.fabric8.kubernetes.model.annotation.Version;
import io.slotkeeper.k8s.api.RedisClusterStatus.OperationSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.ShardSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import java.util.List;
import java.util.Optional;

/** The custom resource that describes a primary with replicas, without cluster mode, and its coordinators. */
@Group(RedisCluster.GROUP)
@Version(RedisCluster.VERSION)
@ShortNames("rdg")
@AdditionalPrinterColumn(name = "Replicas", type = AdditionalPrinterColumn.Type.INTEGER, jsonPath = ".spec.replicas")
@AdditionalPrinterColumn(name = "Primary", type = AdditionalPrinterColumn.Type.STRING, jsonPath = ".status.primary")
@AdditionalPrinterColumn(
        name = "Ready",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
        name = "Reason",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(
        name = "Progress",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Progressing\")].reason")
@AdditionalPrinterColumn(
        name = "Details",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Progressing\")].message",
        priority = 1)
@AdditionalPrinterColumn(
        name = "Map",
        type = AdditionalPrinterColumn.Type.INTEGER,
        jsonPath = ".status.mapVersion",
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        type = AdditionalPrinterColumn.Type.DATE,
        jsonPath = ".metadata.creationTimestamp")
public final class RedisGroup extends CustomResource<RedisGroupSpec, RedisGroup.Status>
        implements Namespaced, RedisResource {
    private static final long serialVersionUID = 1L;

    @Override
    public RedisClusterSpec clusterSpec() {
        return getSpec().asCluster();
    }

    @Override
    public RedisClusterStatus clusterStatus() {
        return getStatus() == null ? RedisClusterStatus.empty() : getStatus().asCluster();
    }

    @Override
    public void replaceStatus(RedisClusterStatus newStatus) {
        setStatus(Status.of(newStatus));
    }

    @Override
    public Optional<String> masterName() {
        return Optional.of(
                clusterSpec().coordinators().shared() == null
                        ? getSpec().masterName()
                        : getMetadata().getName());
    }

    /**
     * The observed state of a group, as of the last reconciliation.
     *
     * @param observedGeneration the generation of the spec that this status describes
     * @param replicas the number of replicas that the coordinators list
     * @param selector the label selector of the Redis pods
     * @param mapVersion the version of the coordinators' map; null until a coordinator has answered
     * @param leader the leading coordinator; null while there is none
     * @param masterName the name of the group in the map; null until the group is formed
     * @param state the state of the group in the map; null until the group is formed
     * @param primary the name of the primary's pod; null until the group is formed
     * @param update the steps of a rolling update that are in progress
     * @param operation the operation that the coordinators are running; null if there is none
     * @param users the ACL users that are managed because the spec listed them
     * @param lastBackup the completion time of the last successful scheduled backup, in UTC; null if there is none
     * @param conditions the same conditions as those of a cluster
     */
    public record Status(
            @JsonPropertyDescription("Generation of the spec that this status describes.")
            Long observedGeneration,

            @JsonPropertyDescription("Number of replicas that belong to the group.") @StatusReplicas
            Integer replicas,

            @JsonPropertyDescription("Label selector of the Redis pods.") @LabelSelector
            String selector,

            @JsonPropertyDescription("Version of the coordinators' map, which grows with every change of the group.")
            Long mapVersion,

            @JsonPropertyDescription("The leading coordinator.")
            String leader,

            @JsonPropertyDescription("Master name that Sentinel clients ask for.")
            String masterName,

            @JsonPropertyDescription("State of the group, such as forming, active, failing-over or switching-over.")
            String state,

            @JsonPropertyDescription("Name of the primary's pod.")
            String primary,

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

        /** Converts the status of a cluster with at most one shard. */
        static Status of(RedisClusterStatus status) {
            Optional<ShardSummary> group = status.shards().stream().findFirst();
            return new Status(
                    status.observedGeneration(),
                    status.replicas(),
                    status.selector(),
                    status.mapVersion(),
                    status.leader(),
                    group.map(ShardSummary::id).orElse(null),
                    group.map(ShardSummary::state).orElse(null),
                    group.map(ShardSummary::primary).orElse(null),
                    status.update(),
                    status.operation(),
                    status.users(),
                    status.lastBackup(),
                    status.conditions());
        }

        /** Reverses {@link #of}. */
        RedisClusterStatus asCluster() {
            return new RedisClusterStatus(
                    observedGeneration,
                    replicas,
                    selector,
                    mapVersion,
                    leader,
                    masterName == null ? List.of() : List.of(new ShardSummary(masterName, state, primary, 0)),
                    update,
                    operation,
                    users,
                    lastBackup,
                    conditions);
        }
    }
}
