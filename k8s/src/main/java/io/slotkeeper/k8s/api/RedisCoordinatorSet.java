package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** The custom resource that describes coordinators which many {@link RedisGroup}s share. */
@Group(RedisCluster.GROUP)
@Version(RedisCluster.VERSION)
@ShortNames("rdcs")
@AdditionalPrinterColumn(name = "Leader", type = AdditionalPrinterColumn.Type.STRING, jsonPath = ".status.leader")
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
        name = "Age",
        type = AdditionalPrinterColumn.Type.DATE,
        jsonPath = ".metadata.creationTimestamp")
public final class RedisCoordinatorSet extends CustomResource<RedisCoordinatorSetSpec, RedisCoordinatorSet.Status>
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
        setStatus(new Status(
                newStatus.observedGeneration(), newStatus.mapVersion(), newStatus.leader(), newStatus.conditions()));
    }

    /** The observed state of shared coordinators. The fields are those of {@link RedisGroup.Status}, but no condition depends on a group. */
    public record Status(
            @JsonPropertyDescription("Generation of the spec that this status describes.")
            Long observedGeneration,

            @JsonPropertyDescription("Version of the coordinators' map, which grows with every change of a group.")
            Long mapVersion,

            @JsonPropertyDescription("The leading coordinator.")
            String leader,

            @JsonPropertyDescription("The conditions of a RedisGroup. Ready means that the coordinators have a leader.")
            List<Condition> conditions) {
        RedisClusterStatus asCluster() {
            return new RedisClusterStatus(
                    observedGeneration,
                    null,
                    null,
                    mapVersion,
                    leader,
                    List.of(),
                    List.of(),
                    null,
                    List.of(),
                    null,
                    conditions);
        }
    }
}
