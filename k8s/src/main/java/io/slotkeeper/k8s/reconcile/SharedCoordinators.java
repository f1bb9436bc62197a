package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link RedisCoordinatorSet} that a group names. Methods block.
 *
 * @param pods its coordinator pods
 */
record SharedCoordinators(RedisCoordinatorSet set, List<Pod> pods) {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCoordinators.class);

    /** A changed annotation makes the kubelet update a pod's Secrets at once, instead of within two minutes. */
    private static final String TOKENS_VERSION = "slotkeeper.io/tokens-version";

    /** Returns the coordinators; empty, with a report, if they do not exist. */
    static Optional<SharedCoordinators> find(ClusterActions group, String name) {
        Optional<RedisCoordinatorSet> set = group.applier()
                .resource(RedisCoordinatorSet.class, group.names().namespace(), name);
        if (set.isEmpty()) {
            group.report()
                    .refused(
                            "CoordinatorsMissing",
                            "coordinators.shared is " + name
                                    + ", but there is no such RedisCoordinatorSet in this namespace: create it");
        }
        return set.map(found -> new SharedCoordinators(
                found, group.applier().pods(ResourceNames.of(found), ResourceNames.COORDINATOR)));
    }

    /** Lets the group's own token act on the group. */
    void admit(ClusterActions group, Optional<String> token) {
        group.secret(ResourceNames.of(set).api())
                .flatMap(
                        secret -> ApiTokens.withGroupToken(secret, group.names().cluster(), token))
                .filter(group.applier()::save)
                .ifPresent(saved -> pods.forEach(pod -> group.applier()
                        .annotate(pod, TOKENS_VERSION, saved.getMetadata().getResourceVersion())));
    }

    /**
     * Removes the groups of which nothing is left: no resource, no pod and no volume. A group whose volumes are kept stays in the map,
     * which alone knows its primary.
     */
    static void removeDeletedGroups(ClusterActions set, CoordinatorApi coordinators, CoordinatorsView view) {
        Applier applier = set.applier();
        String namespace = set.names().namespace();
        for (String name : set.secret(set.names().api()).map(ApiTokens::groups).orElse(List.of())) {
            ResourceNames group = new ResourceNames(namespace, name, ResourceNames.Kind.GROUP);
            if (applier.resource(RedisGroup.class, namespace, name).isEmpty()
                    && isEmpty(applier, group)
                    && forget(set, coordinators, view, group)) {
                set.secret(set.names().api())
                        .flatMap(secret -> ApiTokens.withGroupToken(secret, name, Optional.empty()))
                        .ifPresent(applier::save);
            }
        }
    }

    /** Returns whether a group has no StatefulSet, pod or volume. */
    static boolean isEmpty(Applier applier, ResourceNames group) {
        return applier.statefulSets(group).isEmpty()
                && applier.claims(group).of(ResourceNames.REDIS).isEmpty()
                && applier.pods(group, ResourceNames.REDIS).isEmpty();
    }

    /** Takes the next step in removing a group without pods, and then its nodes, from the coordinators. Returns whether none is left. */
    static boolean forget(
            ClusterActions actions, CoordinatorApi coordinators, CoordinatorsView view, ResourceNames group) {
        List<String> nodes = view.nodes().stream()
                .map(CoordinatorsView.Node::agent)
                .filter(agent -> agent.matches(group.shardSet(0) + "-[0-9]+"))
                .toList();
        boolean inMap = view.nodesOf(group.cluster()).stream().anyMatch(node -> nodes.contains(node.agent()));
        try {
            // A release of running servers would leave them without failover.
            if (inMap && view.nodesOf(group.cluster()).stream().noneMatch(CoordinatorsView.Node::up)) {
                coordinators.removeGroup(group.cluster());
                actions.recordEvent(
                        "GroupRemoved", "the deleted group " + group.cluster() + " was removed from the coordinators");
            } else if (!inMap && !nodes.isEmpty()) {
                coordinators.startOperation(
                        "forget-node", "", nodes, actions.spec().migration());
            }
        } catch (CoordinatorsException e) {
            LOG.debug("The deleted group {} is not removed yet: {}", group, e.getMessage());
        }
        return nodes.isEmpty();
    }
}
