package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;

/**
 * The network policies and the external addresses of a cluster.
 *
 * @param policies whether to create NetworkPolicies that admit other pods only to the client, REST and metrics ports
 * @param outside the {@code host:port} at which clients outside Kubernetes reach a pod; null if there are no such
 *     clients
 * @param podServices the type of the Service that each Redis pod gets; null for none
 * @param serviceMetadata additions to all Services; null for none
 */
public record NetworkSpec(
        @JsonPropertyDescription("Whether to create NetworkPolicies that admit other pods only"
                + " to the Redis, metrics, REST, topology and bridge ports.")
        @Default("true")
        Boolean policies,

        @JsonPropertyDescription("Address at which clients outside Kubernetes reach each Redis pod, as"
                + " HOST:PORT. $(POD_NAME) expands to the pod's name, and $(HOST_IP) to the"
                + " IP address of its Kubernetes node. Default: clients use the pod IP addresses.")
        @Size(max = 300)
        @Pattern("^[^\\s:]+:[1-9][0-9]{0,4}$")
        String outside,

        @JsonPropertyDescription(
                "Creates a Service of this type for each Redis pod, and gives its address to clients outside"
                        + " Kubernetes. Cannot be combined with outside. Default: no such Services.")
        ServiceType podServices,

        @JsonPropertyDescription("Labels and annotations of all Services. Default: none.")
        MetadataSpec serviceMetadata) {
    /** The types of Service that clients outside Kubernetes can reach. */
    public enum ServiceType {
        LoadBalancer,
        NodePort
    }

    public NetworkSpec {
        policies = Objects.requireNonNullElse(policies, true);
    }

    /** Returns whether the nodes have addresses for clients outside Kubernetes. */
    public boolean hasExternalClients() {
        return outside != null || podServices != null;
    }
}
