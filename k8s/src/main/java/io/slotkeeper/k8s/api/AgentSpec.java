package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

/**
 * The agent sidecar of the Redis pods.
 *
 * @param image the container image; null for the image that the Kubernetes operator was installed with
 * @param resources the container's requests and limits; null for the defaults
 */
public record AgentSpec(
        @JsonPropertyDescription("Container image of the agent. Default: the agent image"
                + " that the Kubernetes operator was installed with.")
        @Size(min = 1, max = 512)
        String image,

        @JsonPropertyDescription("Resource requests and limits of the agent container. Default:"
                + " requests of 100m CPU and 128Mi memory, and a memory limit of 384Mi.")
        ResourceRequirements resources) {}
