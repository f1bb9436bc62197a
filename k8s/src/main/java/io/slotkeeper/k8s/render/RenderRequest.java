package io.slotkeeper.k8s.render;

import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The inputs for rendering the resources of one cluster.
 *
 * @param cluster the cluster and its spec
 * @param images the default images of the installation
 * @param podsBySet the pod count of each StatefulSet, keyed by its number; covers the spec and the pods that are still
 *     in use
 * @param coordinatorPods the pod count of the coordinators; covers the spec and the members of the group
 * @param directives the {@code redis.conf} directives
 * @param secretDigest the digest of the password Secret; empty if there is none
 * @param windowOpen whether a maintenance window is open
 * @param runningCoordinators the template hash of each running coordinator, keyed by ordinal; these pods are restarted
 *     only during a maintenance window
 * @param coordinatorUnavailable whether the coordinators' StatefulSet must not restart any pod, because that could lose the
 *     quorum
 * @param initialSize the value of {@link ResourceNames#FIRST_SIZE}; empty if the cluster was formed without that
 *     annotation
 * @param claimSize the size in the Redis volume claim templates: that of the existing StatefulSets, or else that of the
 *     spec
 * @param coordinatorOwner the resource that has the coordinators: the cluster itself, or the shared ones that it names
 */
public record RenderRequest(
        RedisResource cluster,
        Images images,
        SortedMap<Integer, Integer> podsBySet,
        int coordinatorPods,
        Directives directives,
        String secretDigest,
        boolean windowOpen,
        SortedMap<Integer, String> runningCoordinators,
        boolean coordinatorUnavailable,
        Optional<String> initialSize,
        String claimSize,
        RedisResource coordinatorOwner,
        Inherited inherited) {
    /** Returns the inputs for a cluster that has exactly the size in its spec. */
    public static RenderRequest ofSpec(RedisResource cluster, Images images, String secretDigest) {
        RedisClusterSpec spec = cluster.clusterSpec();
        SortedMap<Integer, Integer> pods = new TreeMap<>();
        IntStream.range(0, spec.shards()).forEach(number -> pods.put(number, spec.podsPerShard()));
        return new RenderRequest(
                cluster,
                images,
                pods,
                spec.coordinators().count(),
                Directives.of(spec),
                secretDigest,
                true,
                new TreeMap<>(),
                false,
                Optional.empty(),
                spec.storage() == null ? "" : spec.storage().size(),
                cluster,
                Inherited.NOTHING);
    }

    /** Returns the spec of the cluster. */
    public RedisClusterSpec spec() {
        return cluster.clusterSpec();
    }

    /** Returns the resource names of the cluster. */
    public ResourceNames names() {
        return ResourceNames.of(cluster);
    }

    ResourceNames coordinatorNames() {
        return ResourceNames.of(coordinatorOwner);
    }

    boolean hasOwnCoordinators() {
        return spec().coordinators().shared() == null;
    }

    boolean hasApiTls() {
        return coordinatorOwner.clusterSpec().encryption().api();
    }

    /** Returns whether clients get other addresses than the nodes use among themselves. That may hold for any group of shared coordinators. */
    boolean hasOutsidePort() {
        return spec().network().hasExternalClients() || inherited.nodeDomain().isPresent() || !names().hasNodes();
    }

    /** Returns the image of the coordinators and the Jobs. */
    String coordinatorImage() {
        return Objects.requireNonNullElse(
                coordinatorOwner.clusterSpec().coordinators().image(), images.coordinator());
    }

    /**
     * Returns the topology ports that clients may reach. Omits a port that the spec assigns to the event bus bridge,
     * which takes precedence.
     */
    List<Integer> topologyPorts() {
        List<Integer> ports = new ArrayList<>(List.of(Ports.TOPOLOGY));
        if (hasOutsidePort()) {
            ports.add(Ports.TOPOLOGY_OUTSIDE);
        }
        ports.remove(/* element */ spec().coordinators().bridgePort());
        return ports;
    }

    /**
     * What the running pods decide, so that a new release of the Kubernetes operator does not change them by itself.
     *
     * @param nodeDomain the domain under which the Redis pods announce their names; empty if they announce IP addresses
     */
    public record Inherited(Encryption encryption, Optional<String> nodeDomain) {
        /** Nothing is encrypted or announced. */
        public static final Inherited NOTHING = new Inherited(Encryption.OFF, Optional.empty());

        /** The variable of the Redis container that holds the {@link #nodeDomain}. */
        public static final String NODE_DOMAIN = "NODE_DOMAIN";
    }
}
