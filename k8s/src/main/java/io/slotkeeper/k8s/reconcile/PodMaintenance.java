package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.api.NetworkSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the tasks that running Redis pods cannot do for themselves. An annotation or a label on each pod records
 * what has been done. Methods block.
 */
final class PodMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(PodMaintenance.class);

    private final Applier applier;
    private final List<Pod> activePods;

    PodMaintenance(Applier applier, List<Pod> pods) {
        this.applier = applier;
        this.activePods =
                pods.stream().filter(pod -> !pod.isMarkedForDeletion()).toList();
    }

    /**
     * Annotates each scheduled pod with its zone. Pods have no permission to read the labels of their Kubernetes node.
     */
    void annotateZones(String zoneLabel) {
        activePods.stream()
                .filter(pod -> pod.getSpec().getNodeName() != null && !hasZone(pod))
                .forEach(pod -> applier.annotateZone(pod, zoneLabel));
    }

    /** Annotates each pod with the address that Kubernetes has assigned to its own Service, if it has one. */
    void annotateOutsideAddresses(List<Service> services) {
        for (Pod pod : activePods) {
            services.stream()
                    .filter(service -> name(service).equals(ResourceNames.outside(name(pod))))
                    .flatMap(service -> outsideAddress(service, pod))
                    .findFirst()
                    .ifPresent(address -> applier.annotate(pod, ResourceNames.OUTSIDE, address));
        }
    }

    private static Stream<String> outsideAddress(Service service, Pod pod) {
        ServicePort port = service.getSpec().getPorts().get(0);
        if (service.getSpec().getType().equals(NetworkSpec.ServiceType.NodePort.name())) {
            return Stream.ofNullable(pod.getStatus())
                    .flatMap(status -> Stream.ofNullable(status.getHostIP()))
                    .map(host -> LivePods.address(host, port.getNodePort()));
        }
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(ingress ->
                        Stream.of(ingress.getHostname(), ingress.getIp()).filter(Objects::nonNull))
                .map(host -> LivePods.address(host, port.getPort()));
    }

    /**
     * Undrains the nodes whose agent container has restarted.
     *
     * <p>The kubelet also runs the agent's preStop hook when it restarts only the agent. The hook's drain lasts until
     * the server restarts, and until then the shard might have no replica to promote. The drain is undone once per
     * restart, so that a later manual drain stays in effect.
     */
    void undoDrainsOfRestartedAgents(CoordinatorApi coordinators, CoordinatorsView view) {
        for (Pod pod : activePods) {
            String name = name(pod);
            if (!hasNewRestart(pod) || !hasZone(pod) || view.node(name).isEmpty()) {
                continue;
            }
            try {
                coordinators.undrain(name);
                applier.annotateAgentRestarts(pod, agentRestarts(pod));
            } catch (CoordinatorsException e) {
                LOG.warn(
                        "Cannot undrain {}/{} after its agent restarted; it"
                                + " may stay drained until the next reconciliation: {}",
                        pod.getMetadata().getNamespace(),
                        name,
                        e.getMessage());
                if (e.code().equals(CoordinatorsException.UNREACHABLE)) {
                    return;
                }
            }
        }
    }

    /**
     * Labels the pods that have joined their shard, so that they count for the shard's PodDisruptionBudget.
     *
     * <p>A pod must have its zone annotation first. Its agent waits for the zone, so until then the coordinators still
     * report the previous pod of that name.
     */
    void labelJoined(CoordinatorsView view) {
        activePods.stream()
                .filter(pod -> "true".equals(label(pod, ResourceNames.JOINING)))
                .filter(pod -> hasZone(pod) && Readiness.isPodReady(pod) && view.hasJoined(name(pod)))
                .forEach(pod -> applier.label(pod, ResourceNames.JOINING, "false"));
    }

    private static boolean hasZone(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey(ResourceNames.ZONE);
    }

    private static boolean hasNewRestart(Pod pod) {
        String handledRestarts = pod.getMetadata().getAnnotations().getOrDefault(ResourceNames.AGENT_RESTARTS, "0");
        return !handledRestarts.equals(Integer.toString(agentRestarts(pod)));
    }

    private static int agentRestarts(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .filter(container -> container.getName().equals("agent") && container.getRestartCount() != null)
                .mapToInt(ContainerStatus::getRestartCount)
                .sum();
    }
}
