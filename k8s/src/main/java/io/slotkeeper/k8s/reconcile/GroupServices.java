package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryRouter;
import io.slotkeeper.k8s.route.PrimaryService;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the Services of a group in line with the leader's view, at the end of a reconciliation and even while the group
 * is paused:
 *
 * <ol>
 *   <li>Correct the read-write Service. The {@link PrimaryRouter} has normally done so already, but it never accepts a
 *       lower map version, which coordinators have after a restore.
 *   <li>Close the client connections of former primaries. A client that reconnected before the Service had moved would
 *       otherwise stay on a replica, and get {@code READONLY} forever.
 *   <li>Label each pod with its role. The read-only Service selects the replicas that are in sync.
 * </ol>
 *
 * <p>Methods block.
 */
record GroupServices(Reconciliation finished, KubernetesClient client, RedisServers servers) {
    private static final Logger LOG = LoggerFactory.getLogger(GroupServices.class);

    /** The time that kube-proxy may take to apply a changed Service on every Kubernetes node. */
    private static final Duration PROPAGATION = Duration.ofSeconds(4);

    private static final String PRIMARY = "primary";
    private static final String NONE = "none";

    /**
     * Takes the steps, and returns whether they have to be repeated soon.
     *
     * @param service the read-write Service, as it was before the reconciliation
     */
    boolean update(PrimaryService service) {
        Optional<CoordinatorsView> leaderView =
                finished.view().filter(view -> view.leader().isPresent());
        if (leaderView.isEmpty()) {
            return false;
        }
        CoordinatorsView view = leaderView.get();
        Instant now = finished.actions().report().now();
        Optional<String> primary =
                view.nodes().stream().filter(Node::primary).map(Node::agent).findFirst();
        if (primary.isPresent() && (!primary.equals(service.pod()) || view.version() < service.mapVersion())) {
            service.select(client, primary.get(), view.version(), now);
            return true;
        }
        List<Pod> pods = LivePods.ofComponent(finished.pods(), ResourceNames.REDIS);
        List<String> former = service.formerPrimaries();
        if (!former.isEmpty()) {
            pods.stream()
                    .filter(pod -> former.contains(name(pod)))
                    .filter(pod -> view.node(name(pod)).filter(Node::up).isPresent())
                    .forEach(this::disconnectClients);
            if (now.isAfter(service.movedAt().plus(PROPAGATION))) {
                service.forgetFormerPrimaries(client);
            }
        }
        pods.forEach(pod -> label(pod, former.contains(name(pod)) ? NONE : role(pod, view)));
        return !former.isEmpty()
                || pods.stream().anyMatch(pod -> role(pod, view).equals(NONE));
    }

    /** A server that is down or unreachable loses its clients when it restarts, or when its agent demotes it. */
    private void disconnectClients(Pod pod) {
        Optional<String> address = Optional.ofNullable(pod.getStatus()).map(status -> status.getPodIP());
        Optional<ClusterSecrets> secrets = ClusterSecrets.read(finished.actions());
        if (address.isEmpty() || secrets.isEmpty()) {
            return;
        }
        try {
            servers.disconnectClients(
                    address.get(), secrets.get().passwords(), secrets.get().caCertificates());
        } catch (IOException e) {
            LOG.info(
                    "Cannot close the client connections of the former primary {}/{}: {}",
                    pod.getMetadata().getNamespace(),
                    name(pod),
                    e.getMessage());
        }
    }

    /** Until a pod has joined, the view may still describe the previous pod of that name. */
    private static String role(Pod pod, CoordinatorsView view) {
        boolean joined = "false".equals(pod.getMetadata().getLabels().get(ResourceNames.JOINING));
        return view.node(name(pod))
                .filter(node -> node.primary() || (joined && node.shard().isPresent() && node.isHealthy()))
                .map(node -> node.primary() ? PRIMARY : ResourceNames.REPLICA)
                .orElse(NONE);
    }

    private void label(Pod pod, String role) {
        if (!role.equals(pod.getMetadata().getLabels().get(ResourceNames.ROLE))) {
            finished.actions().applier().label(pod, ResourceNames.ROLE, role);
        }
    }
}
