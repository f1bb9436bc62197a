package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Objects;

/**
 * The coordinators of a cluster.
 *
 * @param count the number of coordinators: 1, 3 or 5
 * @param image the container image; null for the image that the Kubernetes operator was installed with
 * @param resources the container's requests and limits; null for the defaults
 * @param storageSize the size of the volume for the Raft log; cannot be changed
 * @param storageClassName the storage class; null for the default class; cannot be changed
 * @param bridgePort the port of the event bus TCP bridge; 0 to disable the bridge
 * @param podTemplate additions to the pods; null for none
 * @param shared the name of the {@link RedisCoordinatorSet} that manages a group; null if it has its own coordinators
 */
@ValidationRule(
        value = "has(self.storageClassName) == has(oldSelf.storageClassName)",
        message = "the storage class of a volume cannot be changed",
        fieldPath = ".storageClassName",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "has(self.shared) == has(oldSelf.shared)",
        message = CoordinatorsSpec.SHARED_IS_FIXED,
        fieldPath = ".shared",
        reason = "FieldValueForbidden")
public record CoordinatorsSpec(
        @JsonPropertyDescription("Number of coordinators: 1, 3 or 5. Three tolerate the loss of"
                + " one, and five tolerate the loss of two. Can be changed while the cluster runs.")
        @Default("3")
        @ValidationRule(
                value = "self in [1, 3, 5]",
                message = "the number of coordinators must be 1, 3 or 5: an even number"
                        + " tolerates no more failures than the odd number below it",
                reason = "FieldValueInvalid")
        Integer count,

        @JsonPropertyDescription("Container image of the coordinators. Default: the coordinator"
                + " image that the Kubernetes operator was installed with.")
        @Size(min = 1, max = 512)
        String image,

        @JsonPropertyDescription("Resource requests and limits of the coordinator container. Default:"
                + " requests of 250m CPU and 512Mi memory, and a memory limit of 1280Mi.")
        ResourceRequirements resources,

        @JsonPropertyDescription("Size of each coordinator's volume for the Raft log. Cannot be changed later.")
        @Default("1Gi")
        @Size(max = 20)
        @Pattern("^[1-9][0-9]*(Mi|Gi|Ti)$")
        @ValidationRule(
                value = "self == oldSelf",
                message = "the size of the coordinators' volumes cannot be changed",
                reason = "FieldValueForbidden")
        String storageSize,

        @JsonPropertyDescription("Storage class of the coordinators' volumes. Cannot be changed later."
                + " Default: the default storage class of the Kubernetes cluster.")
        @Size(max = 253)
        @ValidationRule(
                value = "self == oldSelf",
                message = "the storage class of a volume cannot be changed",
                reason = "FieldValueForbidden")
        String storageClassName,

        @JsonPropertyDescription("Port of the event bus TCP bridge. 0 disables the bridge.")
        @Default("0")
        @ValidationRule(
                value = "self == 0 || (self >= 1024 && self <= 65535 && !(self in [5701, 6701, 8080]))",
                message = "the port must be 0, or from 1024 to 65535 except 5701, 6701 and 8080",
                reason = "FieldValueInvalid")
        Integer bridgePort,

        @JsonPropertyDescription(
                "Pod template that is merged into the coordinator pods, such as labels, a priority class or more containers."
                        + " It cannot replace what Slotkeeper depends on. Default: none.")
        @PreserveUnknownFields
        JsonNode podTemplate,

        @JsonPropertyDescription(
                "Only for a RedisGroup: name of the RedisCoordinatorSet in the same namespace that manages the group."
                        + " Cannot be changed later. Default: the resource has its own coordinators.")
        @Size(min = 1, max = 63)
        @ValidationRule(
                value = "self == oldSelf",
                message = CoordinatorsSpec.SHARED_IS_FIXED,
                reason = "FieldValueForbidden")
        String shared) {
    static final String SHARED_IS_FIXED =
            "a group cannot change its coordinators: create another RedisGroup, and import the data with spec.bootstrap";

    /** The highest number of coordinators. */
    public static final int MAX_COUNT = 5;

    public CoordinatorsSpec {
        count = Objects.requireNonNullElse(count, 3);
        storageSize = Objects.requireNonNullElse(storageSize, "1Gi");
        bridgePort = Objects.requireNonNullElse(bridgePort, 0);
    }
}
