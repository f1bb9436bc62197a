package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.scale.ScalePlan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns mutual TLS on or off in a running resource; see {@link Encryption}. The servers keep running, but nothing fails over for the
 * seconds in which the agents and coordinators restart.
 *
 * <p>The agents of the primaries go first. An agent that lost its coordinators and its peers would fence its primary.
 *
 * @param sets the live StatefulSets
 */
record EncryptionSwitch(
        ClusterActions actions, List<StatefulSet> sets, List<Pod> pods, Optional<CoordinatorsView> view) {
    /**
     * Returns the state to render.
     *
     * @param windowOpen whether a maintenance window is open
     */
    Encryption desired(boolean windowOpen) {
        RedisClusterSpec spec = actions.spec();
        if (!actions.names().hasNodes() || spec.coordinators().shared() != null) {
            return Encryption.ON;
        }
        Set<Encryption> live = sets.isEmpty()
                ? members().stream().map(EncryptionSwitch::stateOf).collect(Collectors.toSet())
                : sets.stream()
                        .map(set -> set.getSpec().getTemplate())
                        .map(template -> Encryption.of(template.getMetadata(), template.getSpec()))
                        .collect(Collectors.toSet());
        if (spec.encryption().isDisabled()) {
            return Encryption.OFF;
        }
        return live.isEmpty() || live.contains(Encryption.ON) || (windowOpen && isPrepared())
                ? Encryption.ON
                : Encryption.PREPARED;
    }

    private boolean isPrepared() {
        return view.filter(CoordinatorsView::ready).isPresent()
                && actions.report().before().update().isEmpty()
                && members().size()
                        == sets.stream()
                                .mapToInt(set -> set.getSpec().getReplicas())
                                .sum()
                && members().stream().allMatch(pod -> stateOf(pod) != Encryption.OFF && LivePods.isAvailable(pod));
    }

    /** Restarts the next processes that differ from the desired state. Returns whether none differs. */
    boolean advance(Encryption desired) {
        Encryption differing = desired == Encryption.ON ? Encryption.PREPARED : Encryption.ON;
        List<Pod> pending =
                members().stream().filter(pod -> stateOf(pod) == differing).toList();
        if (pending.isEmpty()) {
            if (desired == Encryption.PREPARED) {
                actions.report()
                        .scaling(
                                ScalePlan.waiting(
                                        "encryption starts in a maintenance window, once all pods have their certificates and are ready"));
            }
            return true;
        }
        boolean coordinatorsPending =
                pending.stream().anyMatch(LivePods.ofComponent(pods, ResourceNames.COORDINATOR)::contains);
        List<String> primaries = view.filter(snapshot -> coordinatorsPending).stream()
                .flatMap(snapshot -> snapshot.nodes().stream())
                .filter(node -> node.primary() && node.up())
                .map(CoordinatorsView.Node::agent)
                .toList();
        boolean last = primaries.isEmpty();
        pending.stream()
                .filter(pod -> last || primaries.contains(name(pod)))
                .forEach(pod -> actions.applier()
                        .annotate(pod, Encryption.PLAINTEXT, Boolean.toString(desired != Encryption.ON)));
        actions.report()
                .scaling(ScalePlan.waiting(
                        "the agents " + (last ? "and coordinators" : "of " + String.join(", ", primaries))
                                + " are restarting to change the encryption"));
        return false;
    }

    private List<Pod> members() {
        return Stream.concat(
                        LivePods.ofComponent(pods, ResourceNames.REDIS).stream(),
                        LivePods.ofComponent(pods, ResourceNames.COORDINATOR).stream())
                .toList();
    }

    private static Encryption stateOf(Pod pod) {
        return Encryption.of(pod.getMetadata(), pod.getSpec());
    }
}
