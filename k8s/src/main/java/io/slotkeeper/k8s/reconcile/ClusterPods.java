package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;

/** The pods of one cluster. */
record ClusterPods(List<Pod> all) {
    /** Returns the pods of one component, such as {@link ResourceNames#REDIS}. */
    List<Pod> of(String component) {
        return all.stream()
                .filter(pod -> component.equals(pod.getMetadata().getLabels().get(ResourceNames.COMPONENT)))
                .toList();
    }
}
