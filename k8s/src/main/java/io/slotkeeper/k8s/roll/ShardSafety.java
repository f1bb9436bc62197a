package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.roll.ShardPods.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the data is safe while a pod that runs is replaced, by what the coordinators say. Pure. */
record ShardSafety(CoordinatorsView view) {
    /** Why no pod of these is touched; absent when all is well with their shards. */
    Optional<String> whyUnsafe(ShardPods set) {
        List<Node> nodes = set.pods().stream()
                .flatMap(pod -> view.node(pod.name()).stream())
                .toList();
        return Stream.concat(
                        nodes.stream().flatMap(node -> keysInNoShard(node).stream()),
                        nodes.stream().flatMap(this::shardOf).distinct().flatMap(this::troubles))
                .findFirst();
    }

    private Stream<String> troubles(Shard shard) {
        if (!shard.isActive()) {
            return Stream.of("shard " + shard.id() + " is " + shard.state());
        }
        return Stream.concat(
                shard.findings().stream().map(finding -> "shard " + shard.id() + ": " + finding.message()),
                view.nodesOf(shard.id()).stream()
                        .filter(node -> !node.well())
                        .map(node -> node.agent() + " of shard " + shard.id() + " is down or not in sync"));
    }

    /** Why a pod that is neither ready nor the primary has to stay; absent when it holds nothing that others lack. */
    Optional<String> whyNeeded(Pod pod) {
        return view.node(pod.name()).flatMap(node -> keysInNoShard(node).or(() -> shardOf(node)
                .filter(shard -> !view.hasSoundPrimary(shard.id()))
                .findFirst()
                .map(shard -> onlyCopy(shard, pod))));
    }

    private static String onlyCopy(Shard shard, Pod pod) {
        return "the primary of shard " + shard.id() + " is not known to serve all its data, so " + pod.name()
                + " may hold the only copy: see slotkeeper status, and delete the pod if it does not,"
                + " or has it on its volume";
    }

    /** As after coordinators were restored from a backup that is older than the node's shard. */
    private static Optional<String> keysInNoShard(Node node) {
        return node.shard().isEmpty() && node.keys() > 0
                ? Optional.of(node.agent() + " holds keys and is in no shard: see slotkeeper status, and delete the pod"
                        + " if nobody needs them")
                : Optional.empty();
    }

    private Stream<Shard> shardOf(Node node) {
        return view.shards().stream().filter(shard -> node.shard().equals(Optional.of(shard.id())));
    }
}
