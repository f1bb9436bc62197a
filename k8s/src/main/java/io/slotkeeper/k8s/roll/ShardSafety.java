package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.roll.ShardPods.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides from the coordinators' view whether a running pod can be replaced without risking data. Performs no I/O. */
record ShardSafety(CoordinatorsView view) {
    /** Returns why no pod of this StatefulSet may be replaced, or empty if the shards of its pods are healthy. */
    Optional<String> unsafeReason(ShardPods set) {
        List<Node> nodes = set.pods().stream()
                .flatMap(pod -> view.node(pod.name()).stream())
                .toList();
        return Stream.concat(
                        nodes.stream().flatMap(node -> keysInNoShard(node).stream()),
                        nodes.stream().flatMap(this::shardOf).distinct().flatMap(this::problems))
                .findFirst();
    }

    private Stream<String> problems(Shard shard) {
        if (!shard.isActive()) {
            return Stream.of("shard " + shard.id() + " is " + shard.state());
        }
        return Stream.concat(
                shard.findings().stream().map(finding -> "shard " + shard.id() + ": " + finding.message()),
                view.nodesOf(shard.id()).stream()
                        .filter(node -> !node.isHealthy())
                        .map(node -> node.agent() + " of shard " + shard.id() + " is down or not in sync"));
    }

    /**
     * Returns why an unready pod that is not a primary must be kept, or empty if it holds no data that other nodes
     * lack.
     */
    Optional<String> reasonToKeep(Pod pod) {
        return view.node(pod.name())
                .flatMap(node -> keysInNoShard(node)
                        .or(() -> shardOf(node)
                                .filter(shard -> !view.hasHealthyPrimary(shard.id()))
                                .findFirst()
                                .map(shard -> onlyCopyMessage(shard, pod))));
    }

    private static String onlyCopyMessage(Shard shard, Pod pod) {
        return "the primary of shard " + shard.id() + " may be unavailable or missing data, so " + pod.name()
                + " may hold the only copy: check slotkeeper status, and delete the"
                + " pod if the data also exists on another node or on the pod's volume";
    }

    /**
     * Reports a node that holds keys but is in no shard. This happens, for example, after the coordinators were
     * restored from a backup that is older than the node's shard.
     */
    private static Optional<String> keysInNoShard(Node node) {
        return node.shard().isEmpty() && node.keys() > 0
                ? Optional.of(node.agent() + " holds keys and is in no shard: check slotkeeper"
                        + " status, and delete the pod if the keys are not needed")
                : Optional.empty();
    }

    private Stream<Shard> shardOf(Node node) {
        return view.shards().stream().filter(shard -> node.shard().equals(Optional.of(shard.id())));
    }
}
