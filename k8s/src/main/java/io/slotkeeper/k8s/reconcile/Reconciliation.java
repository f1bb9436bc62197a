package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.api.RedisClusterStatus;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.reconcile.Conditions.ClusterEvent;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reconciliation of one cluster or group. The steps are:
 *
 * <ol>
 *   <li>Protect the volumes ({@link Applier#retainClaimsWhenScaled}) and reject an invalid spec.
 *   <li>Query the coordinators and label the pods that have joined. If the cluster is paused, go to the last step.
 *   <li>Read the Secrets, and move the cluster one step towards its spec ({@link SpecRollout}).
 *   <li>Write the status if it has changed.
 * </ol>
 *
 * <p>Anything that stops a step is reported in a condition. An instance is used once, by one thread, and blocks.
 */
final class Reconciliation {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

    private final RedisResource cluster;
    private final LiveResources live;
    private final Applier applier;
    private final ClusterReconciler.Settings settings;
    private final StatusReport report;
    private final ClusterActions actions;
    private final Map<String, Optional<Secret>> secrets = new HashMap<>();
    private Optional<CoordinatorsView> view = Optional.empty();

    Reconciliation(
            RedisResource cluster, LiveResources live, KubernetesClient client, ClusterReconciler.Settings settings) {
        this.cluster = cluster;
        this.live = live;
        this.applier = new Applier(client);
        this.settings = settings;
        this.report = new StatusReport(cluster, settings.clock().instant());
        this.actions = new ClusterActions(cluster, applier, applier.claims(ResourceNames.of(cluster)), report);
    }

    /**
     * Runs the reconciliation. Returns whether work is still in progress, so that the next reconciliation should follow
     * soon.
     */
    boolean run() {
        try {
            live.all(StatefulSet.class).forEach(applier::retainClaimsWhenScaled);
            renewCertificates();
            Optional<String> problem = SpecChecks.problem(cluster);
            if (problem.isPresent()) {
                report.refused("InvalidSpec", problem.get());
            } else if (hasFormerResources()) {
                report.refused(
                        "FormerClusterRemains",
                        "the resources of a deleted " + cluster.getKind() + " with the same name"
                                + " still exist: this cluster is created when they are gone");
            } else {
                reconcile();
            }
        } catch (KubernetesClientException e) {
            report.refused(Applier.reason(e), e.getMessage());
            LOG.warn(
                    "{}/{}: a request to the API server failed: {}",
                    actions.names().namespace(),
                    actions.names().cluster(),
                    e.getMessage());
        }
        writeStatus();
        return report.isInProgress();
    }

    /** Runs before anything that can stop the reconciliation, because an outdated certificate or CA would cut the agents off. */
    private void renewCertificates() {
        if (pods().stream().anyMatch(pod -> Encryption.of(pod.getMetadata(), pod.getSpec()) != Encryption.OFF)) {
            String shared = cluster.clusterSpec().coordinators().shared();
            (shared == null
                            ? Optional.of(cluster)
                            : SharedCoordinators.find(actions, shared).map(SharedCoordinators::set))
                    .ifPresent(owner -> new Certificates(actions, owner).ensure());
        }
    }

    private void reconcile() {
        List<Pod> pods = pods();
        Bootstrap bootstrap = new Bootstrap(actions, live, pods);
        bootstrap.report();
        String name = cluster.clusterSpec().coordinators().shared();
        Optional<SharedCoordinators> shared =
                Optional.ofNullable(name).flatMap(set -> SharedCoordinators.find(actions, set));
        if (name != null && shared.isEmpty()) {
            return;
        }
        RedisResource owner = shared.<RedisResource>map(SharedCoordinators::set).orElse(cluster);
        Optional<CoordinatorApi> coordinators = query(
                owner,
                shared.map(SharedCoordinators::pods)
                        .orElseGet(() -> LivePods.ofComponent(pods, ResourceNames.COORDINATOR)));
        // Label the pods even if the cluster is paused. Otherwise Kubernetes nodes could not be drained.
        view.ifPresent(new PodMaintenance(applier, LivePods.ofComponent(pods, ResourceNames.REDIS))::labelJoined);
        if (cluster.clusterSpec().paused()) {
            report.paused();
            return;
        }
        Optional<Secret> tokens = secret(actions.names().api());
        if (ClusterSecrets.ensureTokens(actions, tokens)
                && shared.map(set -> join(set, coordinators, tokens)).orElse(true)) {
            ClusterSecrets.read(actions)
                    .ifPresent(named -> new SpecRollout(actions, live, pods, owner, coordinators, view)
                            .run(settings.images(), named, settings.servers(), bootstrap));
        }
    }

    /** Sets the {@link #view}, and returns the client if a coordinator has answered. */
    private Optional<CoordinatorApi> query(RedisResource owner, List<Pod> pods) {
        Optional<CoordinatorApi> coordinators = settings.coordinators()
                .apply(pods, ApiAccess.read(this::secret, ResourceNames.of(owner), pods, actions.names()));
        try {
            view = coordinators.map(CoordinatorApi::view);
        } catch (CoordinatorsException e) {
            report.unreachable(e.getMessage());
        }
        if (!actions.names().hasNodes()) {
            view.filter(all ->
                            all.leader().isPresent() && !cluster.clusterSpec().paused())
                    .ifPresent(all -> SharedCoordinators.removeDeletedGroups(actions, coordinators.orElseThrow(), all));
            view = view.map(CoordinatorsView::withoutGroups);
        }
        return coordinators.filter(api -> view.isPresent());
    }

    /** Returns whether a group may have pods. A new one waits until the leader knows no deleted group of its name, whose data it would lack. */
    private boolean join(SharedCoordinators set, Optional<CoordinatorApi> coordinators, Optional<Secret> tokens) {
        set.admit(
                actions, tokens.or(() -> actions.secret(actions.names().api())).flatMap(ApiTokens::admin));
        if (!report.before().shards().isEmpty()
                || live.all(StatefulSet.class).findAny().isPresent()
                || !actions.claims().of(ResourceNames.REDIS).isEmpty()) {
            return true;
        }
        if (view.flatMap(CoordinatorsView::leader).isEmpty()) {
            view = Optional.empty();
            report.unreachable("the shared coordinators have no leader yet");
            return false;
        }
        if (view.get().shards().isEmpty()
                || !applier.statefulSets(actions.names()).isEmpty()) {
            return true;
        }
        if (SharedCoordinators.isEmpty(applier, actions.names())) {
            SharedCoordinators.forget(actions, coordinators.orElseThrow(), view.get(), actions.names());
        }
        view = Optional.empty();
        report.refused(
                "FormerClusterRemains",
                "the coordinators still have a group with this name: this one is created when its pods are gone");
        return false;
    }

    private Optional<Secret> secret(String name) {
        return secrets.computeIfAbsent(name, absent -> actions.secret(name));
    }

    private void writeStatus() {
        List<Pod> pods = pods();
        report.observed(
                view,
                new PodOverview(live.all(StatefulSet.class).toList(), pods, applier::podCreationFailure, report.now()));
        if (cluster.clusterSpec().backup() != null) {
            report.backups(
                    live.all(CronJob.class).findFirst(),
                    live.all(Job.class).toList(),
                    LivePods.ofComponent(pods, ResourceNames.BACKUP));
        }
        RedisClusterStatus stored = cluster.clusterStatus();
        cluster.replaceStatus(report.toStatus());
        RedisClusterStatus status = cluster.clusterStatus();
        if (!status.equals(stored)) {
            applier.writeStatus(cluster);
            ClusterEvent.of(report.before().conditions(), status.conditions())
                    .forEach(event -> applier.recordEvent(cluster, event, report.now()));
        }
    }

    /** Returns what the coordinators reported during {@link #run}; empty if none answered or none was asked. */
    Optional<CoordinatorsView> view() {
        return view;
    }

    ClusterActions actions() {
        return actions;
    }

    /** Returns the pods, without those whose StatefulSet no longer exists. Such coordinator pods still serve the old slot map while they terminate. */
    List<Pod> pods() {
        Set<String> sets = live.all(StatefulSet.class)
                .map(set -> set.getMetadata().getUid())
                .collect(Collectors.toSet());
        return live.all(Pod.class)
                .filter(pod -> !hasOtherOwner(pod, "StatefulSet", sets))
                .toList();
    }

    /**
     * Returns whether resources remain from a deleted cluster with the same name. Kubernetes removes them shortly after the
     * deletion, and they must not become part of the new cluster. Pods do not count, because a pod on a lost Kubernetes node
     * may never be removed.
     */
    private boolean hasFormerResources() {
        Set<String> uid = Set.of(cluster.getMetadata().getUid());
        return live.allButPods().anyMatch(resource -> hasOtherOwner(resource, cluster.getKind(), uid))
                || (live.all(StatefulSet.class).findAny().isEmpty()
                        && actions.claims().anyPendingDeletion());
    }

    private static boolean hasOtherOwner(HasMetadata resource, String kind, Set<String> uids) {
        return resource.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals(kind))
                .map(OwnerReference::getUid)
                .anyMatch(uid -> !uids.contains(uid));
    }
}
