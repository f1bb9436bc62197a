package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What Redis pods cannot do for themselves while they run. An annotation or a label of each says what is done. Blocks. */
final class PodUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(PodUpkeep.class);

    private final Applier applier;
    private final List<Pod> staying;

    PodUpkeep(Applier applier, List<Pod> pods) {
        this.applier = applier;
        this.staying = pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }

    /** Pods may not read the labels of their machines. */
    void tellZones(String zoneLabel) {
        staying.stream()
                .filter(pod -> pod.getSpec().getNodeName() != null && !hasZone(pod))
                .forEach(pod -> applier.annotateZone(pod, zoneLabel));
    }

    /**
     * A kubelet runs an agent's hook also when it restarts the agent alone. The hook's drain lasts until the server restarts, and so long the
     * shard might have nobody to promote. It is undone once for each restart, so that a later drain by hand stays.
     */
    void undoDrainsOfRestartedAgents(CoordinatorApi coordinators, CoordinatorsView view) {
        for (Pod pod : staying) {
            String name = pod.getMetadata().getName();
            if (!hasNewRestart(pod) || !hasZone(pod) || view.node(name).isEmpty()) {
                continue;
            }
            try {
                coordinators.undrain(name);
                applier.annotateAgentRestarts(pod, agentRestarts(pod));
            } catch (CoordinatorsException e) {
                LOG.warn(
                        "{}/{} may be drained until the next look: {}",
                        pod.getMetadata().getNamespace(),
                        name,
                        e.getMessage());
                if (e.code().equals(CoordinatorsException.UNREACHABLE)) {
                    return;
                }
            }
        }
    }

    /** From then on a pod counts for the disruption budget of its shard. Its agent waits for the zone: what is said before is about its predecessor. */
    void labelJoined(CoordinatorsView view) {
        staying.stream()
                .filter(pod -> "true".equals(pod.getMetadata().getLabels().get(ResourceNames.JOINING)))
                .filter(pod -> hasZone(pod)
                        && LivePods.isReady(pod)
                        && view.hasJoined(pod.getMetadata().getName()))
                .forEach(applier::labelJoined);
    }

    private static boolean hasZone(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey(ResourceNames.ZONE);
    }

    private static boolean hasNewRestart(Pod pod) {
        String attended = pod.getMetadata().getAnnotations().getOrDefault(ResourceNames.AGENT_RESTARTS, "0");
        return !attended.equals(Integer.toString(agentRestarts(pod)));
    }

    private static int agentRestarts(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .filter(container -> container.getName().equals("agent") && container.getRestartCount() != null)
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }
}
