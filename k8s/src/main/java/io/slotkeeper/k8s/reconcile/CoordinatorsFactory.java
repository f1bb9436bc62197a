package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import java.util.List;
import java.util.Optional;

/** Creates the client for the coordinators of a cluster. */
@FunctionalInterface
public interface CoordinatorsFactory {
    /**
     * Returns a client for the coordinators in these pods, or empty if no pod has an IP address yet.
     */
    Optional<CoordinatorApi> of(List<Pod> pods, ApiAccess access);
}
