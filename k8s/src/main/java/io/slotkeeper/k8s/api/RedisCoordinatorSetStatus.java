package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** The observed state of shared coordinators. The fields are those of {@link RedisGroupStatus}, but no condition depends on a group. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RedisCoordinatorSetStatus(
        @JsonPropertyDescription("Generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription("Version of the coordinators' map, which grows with every change of a group.")
        Long mapVersion,

        @JsonPropertyDescription("The leading coordinator.") String leader,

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
