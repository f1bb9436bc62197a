package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.CoordinatorsSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.GroupMember;
import io.slotkeeper.k8s.roll.RollPlan.ReplacePod;
import io.slotkeeper.k8s.scale.GroupPlanner;
import io.slotkeeper.k8s.scale.ScalePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sizes the coordinators' StatefulSet, and executes the steps of the {@link GroupPlanner}. Serves one reconciliation. Methods block. */
final class CoordinatorScaling {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorScaling.class);

    private final ClusterActions actions;
    private final KeptVolumes kept;
    private final List<Pod> pods;
    private final int count;
    private final SortedMap<Integer, GroupMember> members = new TreeMap<>();

    /** The client, if the leader itself has listed the members. Only then is anything changed. */
    private Optional<CoordinatorApi> leader = Optional.empty();

    CoordinatorScaling(ClusterActions actions, KeptVolumes kept, List<Pod> pods) {
        this.actions = actions;
        this.kept = kept;
        this.pods = pods;
        this.count = actions.spec().coordinators().count();
    }

    /** Asks the coordinators for the members of their group. */
    void query(CoordinatorApi coordinators, CoordinatorsView view) {
        List<String> ids = actions.names().coordinatorIds(CoordinatorsSpec.MAX_COUNT);
        try {
            coordinators.group(view.leader()).stream()
                    .filter(member -> ids.contains(member.id()))
                    .forEach(member -> members.put(ids.indexOf(member.id()), member));
            leader = Optional.of(coordinators).filter(api -> view.leader().isPresent() && !members.isEmpty());
        } catch (CoordinatorsException e) {
            LOG.debug("{}: the coordinators did not list their group: {}", actions.names(), e.getMessage());
        }
    }

    /**
     * Returns the number of pods: those of the spec and all voters. Without the leader's word, a StatefulSet shrinks only
     * if no group has formed yet, and a new one starts the whole group that its volumes hold.
     *
     * @param existing the live StatefulSet of the coordinators
     * @param formed whether the cluster has ever had a slot map
     */
    int podCount(Optional<StatefulSet> existing, boolean formed) {
        int needed = ordinals(true).stream().map(ordinal -> ordinal + 1).reduce(count, Math::max);
        if (leader.isPresent()) {
            return needed;
        }
        int current = existing.map(set -> set.getSpec().getReplicas()).orElse(CoordinatorsSpec.MAX_COUNT);
        return Math.max(needed, formed && existing.isPresent() ? current : Math.min(current, kept.groupSize()));
    }

    /** Marks the voters' claims, and adds the given annotations to them. */
    void recordOnClaims(Map<String, String> appliedState) {
        Map<String, String> annotations = new TreeMap<>(appliedState);
        annotations.put(KeptVolumes.VOTER, "true");
        kept.coordinators().stream()
                .filter(claim -> leader.isPresent() && ordinals(true).contains(LivePods.ordinal(claim)))
                .forEach(claim -> actions.claims().annotate(claim, annotations));
    }

    /** Takes the next step, and returns the plan for the status. */
    ScalePlan advance(int podCount) {
        if (leader.isEmpty()) {
            return podCount == count
                    ? ScalePlan.NONE
                    : ScalePlan.waiting("the group has up to " + podCount + " coordinators, and shrinks to " + count
                            + " when it has a leader ");
        }
        Set<Integer> exited = IntStream.range(0, CoordinatorsSpec.MAX_COUNT)
                .filter(ordinal ->
                        pod(ordinal).map(CoordinatorScaling::hasExited).orElse(true))
                .boxed()
                .collect(Collectors.toSet());
        Set<Integer> ready = pods.stream()
                .filter(pod -> LivePods.isAvailable(pod))
                .map(pod -> LivePods.ordinal(pod))
                .collect(Collectors.toSet());
        return new GroupPlanner(count, ordinals(true), ordinals(false), kept.formerVoters(), ready, exited)
                .plan()
                .map(step -> execute(leader.get(), step))
                .orElse(ScalePlan.NONE);
    }

    private ScalePlan execute(CoordinatorApi coordinators, GroupPlanner.Step step) {
        String id = actions.names().coordinatorId(step.ordinal());
        return switch (step.action()) {
            case AWAIT -> ScalePlan.waiting("the group of " + count + " coordinators is waiting for " + id);
            case ADD ->
                actions.scale(
                        "adding " + id + " to the coordinators",
                        () -> coordinators.addCoordinator(members.get(step.ordinal())));
            case REMOVE ->
                actions.scale("removing " + id + " from the coordinators", () -> coordinators.removeCoordinator(id));
            case DISCARD_VOLUME ->
                actions.scale("deleting the volume of the removed coordinator " + id, () -> {
                    actions.claims().delete(actions.names().dataVolume() + "-" + id);
                    pod(step.ordinal())
                            .ifPresent(pod -> actions.deletePod(
                                    new ReplacePod(id, pod.getMetadata().getUid())));
                });
        };
    }

    private Set<Integer> ordinals(boolean votes) {
        return members.keySet().stream()
                .filter(ordinal -> members.get(ordinal).votes() == votes)
                .collect(Collectors.toSet());
    }

    private Optional<Pod> pod(int ordinal) {
        return pods.stream().filter(pod -> LivePods.ordinal(pod) == ordinal).findFirst();
    }

    private static boolean hasExited(Pod pod) {
        return PodDiagnosis.mainContainer(pod)
                        .map(ContainerStatus::getRestartCount)
                        .orElse(0)
                > 0;
    }
}
