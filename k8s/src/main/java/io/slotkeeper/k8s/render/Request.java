package io.slotkeeper.k8s.render;

import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What is to be rendered.
 *
 * @param cluster with its spec
 * @param images of the installation
 * @param podsBySet pods by the number of their StatefulSet: those that the spec asks for, and those that are still used
 * @param directives of {@code redis.conf}
 * @param secretDigest of the password's Secret; empty without one
 * @param windowOpen whether changes may be rolled out at this time
 * @param runningCoordinators those that are restarted in a window only: by ordinal, what their pods were rendered from
 * @param coordinatorAway whether their StatefulSet must restart none, since that could cost the majority
 * @param firstSize see {@link ResourceNames#FIRST_SIZE}; absent where the cluster was formed without it
 * @param claimSize what StatefulSets ask for as volumes of Redis pods; that of the spec, or of those that are there
 */
public record Request(
        RedisCluster cluster,
        Images images,
        SortedMap<Integer, Integer> podsBySet,
        Directives directives,
        String secretDigest,
        boolean windowOpen,
        SortedMap<Integer, String> runningCoordinators,
        boolean coordinatorAway,
        Optional<String> firstSize,
        String claimSize) {
    /** The size that the spec asks for. */
    public static Request ofSpec(RedisCluster cluster, Images images, String secretDigest) {
        RedisClusterSpec spec = cluster.getSpec();
        SortedMap<Integer, Integer> pods = new TreeMap<>();
        IntStream.range(0, spec.shards()).forEach(number -> pods.put(number, spec.podsPerShard()));
        return new Request(
                cluster,
                images,
                pods,
                Directives.of(spec),
                secretDigest,
                true,
                new TreeMap<>(),
                false,
                Optional.empty(),
                spec.storage() == null ? "" : spec.storage().size());
    }

    /** What the user asks for. */
    public RedisClusterSpec spec() {
        return cluster.getSpec();
    }

    /** What things are called. */
    public ResourceNames names() {
        return ResourceNames.of(cluster);
    }
}
