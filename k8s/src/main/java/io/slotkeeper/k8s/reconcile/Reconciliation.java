package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisClusterStatus;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.redis.PasswordProbe;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.Directives;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.MaintenanceWindows;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.RollPlanner;
import io.slotkeeper.k8s.roll.ShardPods;
import io.slotkeeper.k8s.scale.ScalePlan;
import io.slotkeeper.k8s.scale.ScalePlanner;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reconciliation of one cluster. The steps are:
 *
 * <ol>
 *   <li>Protect the volumes ({@link RedisVolumes}) and reject an invalid spec.
 *   <li>Query the coordinators and label the pods that have joined. If the cluster is paused, go to the last step.
 *   <li>Read the Secrets, and apply changed Redis settings that need no restart.
 *   <li>Apply the resources that are missing or differ, and delete those that are no longer needed.
 *   <li>Annotate new pods with their zone, and undo the drains that agent restarts have left ({@link PodMaintenance}).
 *   <li>Take one scaling step towards the size in the spec ({@link ScalePlanner}).
 *   <li>If scaling needs nothing from the coordinators, replace a limited number of outdated pods
 *       ({@link RollPlanner}).
 *   <li>Apply the ACL users of the spec.
 *   <li>Write the status if it has changed.
 * </ol>
 *
 * <p>Anything that stops a step is reported in a condition. An instance is used once, by one thread, and blocks.
 */
final class Reconciliation {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

    private final RedisCluster cluster;
    private final RedisClusterSpec spec;
    private final ResourceNames names;
    private final LiveResources live;
    private final Applier applier;
    private final PasswordProbe passwordProbe;
    private final FormerCluster former;
    private final RedisVolumes volumes;
    private final StatusReport report;

    Reconciliation(
            RedisCluster cluster, LiveResources live, Applier applier, PasswordProbe passwordProbe, Instant now) {
        this.cluster = cluster;
        this.spec = cluster.getSpec();
        this.names = ResourceNames.of(cluster);
        this.live = live;
        this.applier = applier;
        this.passwordProbe = passwordProbe;
        this.former = new FormerCluster(cluster, live, applier);
        this.volumes = new RedisVolumes(applier);
        this.report = new StatusReport(cluster, now);
    }

    /**
     * Runs the reconciliation. Returns whether work is still in progress, so that the next reconciliation should follow
     * soon.
     */
    boolean run(Images images, CoordinatorsFactory factory) {
        Optional<CoordinatorsView> view = Optional.empty();
        try {
            volumes.retainWhenScaled(live.all(StatefulSet.class).toList());
            Optional<String> problem = SpecChecks.problem(cluster);
            if (problem.isPresent()) {
                report.refused("InvalidSpec", problem.get());
            } else if (former.hasRemainingResources()) {
                report.refused(
                        "FormerClusterRemains",
                        "the resources of a deleted RedisCluster with the same name"
                                + " still exist: this cluster is created when they are gone");
            } else {
                Optional<Secret> tokens = applier.secret(names.namespace(), names.api());
                Optional<CoordinatorApi> coordinators =
                        factory.of(pods(ResourceNames.COORDINATOR), tokens.flatMap(ApiTokens::admin));
                view = fetchView(coordinators);
                // Label the pods even if the cluster is paused. Otherwise Kubernetes nodes could not be drained.
                view.ifPresent(new PodMaintenance(applier, redisPods())::labelJoined);
                if (spec.paused()) {
                    report.paused();
                } else if (ensureTokens(tokens)) {
                    reconcile(images, coordinators, view);
                }
            }
        } catch (KubernetesClientException e) {
            report.refused(ApiServerErrors.reason(e), e.getMessage());
            LOG.warn(
                    "{}/{}: a request to the API server failed: {}",
                    names.namespace(),
                    names.cluster(),
                    e.getMessage());
        }
        report.observed(view, live.all(StatefulSet.class).toList(), pods().toList(), applier::podCreationFailure);
        if (spec.backup() != null) {
            report.backups(new BackupStatus(
                    live.all(CronJob.class).findFirst(), live.all(Job.class).toList(), pods(ResourceNames.BACKUP)));
        }
        RedisClusterStatus status = report.toStatus();
        if (!status.equals(cluster.getStatus())) {
            applier.writeStatus(cluster, status);
            ClusterEvent.of(report.before().conditions(), status.conditions())
                    .forEach(event -> applier.recordEvent(cluster, event, report.now()));
        }
        return report.isInProgress();
    }

    /**
     * Creates the API token Secret if it is missing. Returns false and reports the problem if the existing Secret is
     * unusable.
     */
    private boolean ensureTokens(Optional<Secret> tokens) {
        if (tokens.isEmpty()) {
            applier.create(ApiTokens.create(cluster, new SecureRandom()));
            return true;
        }
        Optional<String> problem = ApiTokens.problem(tokens.get());
        problem.ifPresent(text -> report.refused("SecretMissing", text));
        return problem.isEmpty();
    }

    private Optional<CoordinatorsView> fetchView(Optional<CoordinatorApi> coordinators) {
        try {
            return coordinators.map(CoordinatorApi::view);
        } catch (CoordinatorsException e) {
            report.unreachable(e.getMessage());
            return Optional.empty();
        }
    }

    private void reconcile(Images images, Optional<CoordinatorApi> coordinators, Optional<CoordinatorsView> view) {
        Optional<String> caCertificates = Optional.ofNullable(spec.tls())
                .flatMap(tls -> readValidSecret(tls.secretName(), TlsSecret::problem))
                .map(TlsSecret::caCertificates);
        Optional<PasswordSecret> password = Optional.ofNullable(spec.auth())
                .flatMap(auth -> readValidSecret(auth.secretName(), PasswordSecret::problem))
                .map(PasswordSecret::new);
        if ((spec.tls() != null && caCertificates.isEmpty()) || (spec.auth() != null && password.isEmpty())) {
            return;
        }
        // Read from the API server: the desired sizes depend on this list, and the caches may be empty right after the
        // operator has started.
        List<StatefulSet> all = applier.statefulSets(names);
        List<StatefulSet> sets = all.stream().filter(StatefulSetSizes::isRedis).toList();
        boolean formed = isFormed(view);
        RedisConfigUpdater settings = new RedisConfigUpdater(
                spec,
                formed,
                coordinators.filter(api -> view.isPresent()),
                applier.configMap(names.namespace(), names.nodes()),
                sets);
        Directives directives = settings.apply(new MemoryLimits(spec.redis(), sets, redisPods()));
        CoordinatorRestarts restarts = new CoordinatorRestarts(
                pods(ResourceNames.COORDINATOR), spec.coordinators().count(), formed);
        List<HasMetadata> desired = Rendering.of(new RenderRequest(
                cluster,
                images,
                StatefulSetSizes.of(spec, names, sets, view, formed),
                directives,
                password.map(PasswordSecret::digest).orElse(""),
                isMaintenanceWindowOpen(),
                restarts.runningTemplateHashes(),
                restarts.mustWait(),
                restarts.initialSize(spec, all),
                claimSize(sets)));
        List<HasMetadata> builtIn = desired.stream()
                .filter(resource -> !(resource instanceof GenericKubernetesResource))
                .toList();
        Optional<HasMetadata> taken = builtIn.stream()
                .filter(resource -> applier.isNameTaken(resource, live))
                .findFirst();
        if (taken.isPresent()) {
            reportNameTaken(taken.get());
            return;
        }
        // Use the StatefulSet from before this apply: a pod that is deleted just as the template changes might be
        // recreated from the old one.
        Optional<StatefulSet> coordinatorSet = live.all(StatefulSet.class)
                .filter(set -> set.getMetadata().getName().equals(names.coordinators()))
                .findFirst();
        builtIn.forEach(resource -> applier.apply(resource, live));
        volumes.deleteClaimsOfRemovedPods(sets, builtIn);
        coordinatorSet.ifPresent(set -> restartCoordinators(restarts, set));
        obsoleteResources(desired).forEach(applier::delete);
        PodMaintenance maintenance = new PodMaintenance(applier, redisPods());
        maintenance.annotateZones(spec.placement().zoneLabel());
        view.ifPresent(snapshot -> maintenance.undoDrainsOfRestartedAgents(coordinators.orElseThrow(), snapshot));

        ScalePlan scale = view.map(snapshot -> scale(coordinators.orElseThrow(), snapshot, sets))
                .orElse(ScalePlan.NONE);
        report.scaling(scale);
        List<ShardPods> shards = LivePods.of(desired, sets, redisPods(), formed);
        if ((scale.allowsRoll() && !settings.blocksRoll())
                || !RollPlanner.stuckPods(shards, report.before().update()).isEmpty()) {
            RollPlan roll = new RollPlanner(spec.update(), isMaintenanceWindowOpen(), view, formed, report.now())
                    .plan(shards, report.before().update());
            Optional<RollPlan.Blocked> passwordProblem = password.map(
                            secret -> new PasswordRotationCheck(secret, caCertificates, passwordProbe))
                    .flatMap(change -> change.problem(LivePods.otherPodsInShards(roll.actions(), view, redisPods())));
            new RollingUpdate(cluster, applier, coordinators, report).execute(roll, passwordProblem);
        }
        reportSettings(settings);
        if (view.filter(CoordinatorsView::ready).isPresent()) {
            declareUsers(coordinators.orElseThrow());
        }
        // These steps come last so that their failure affects nothing else. The storage class may not support
        // expansion, and the ServiceMonitor type does not exist without the Prometheus operator.
        if (spec.storage() != null && !claimSize(sets).equals(spec.storage().size())) {
            applier.expandVolumes(names, spec.storage().size());
        }
        desired.stream()
                .filter(GenericKubernetesResource.class::isInstance)
                .filter(monitor -> !applier.applyServiceMonitor((GenericKubernetesResource) monitor))
                .forEach(this::reportNameTaken);
        if (!spec.monitoring().serviceMonitor()) {
            applier.deleteServiceMonitor(cluster);
        }
    }

    /** Returns whether the cluster has ever had a slot map. */
    private boolean isFormed(Optional<CoordinatorsView> view) {
        return !report.before().shards().isEmpty()
                || view.filter(snapshot -> !snapshot.shards().isEmpty()).isPresent();
    }

    /**
     * Writes the user names to the status immediately. The regular status write comes only at the end of the
     * reconciliation, and is skipped if the status is unchanged.
     */
    private void persistUsers(List<String> users) {
        cluster.setStatus(report.before().withUsers(users));
        applier.writeStatus(cluster, cluster.getStatus());
    }

    private void reportSettings(RedisConfigUpdater settings) {
        settings.changes().forEach(change -> publishEvent("SettingChanged", "on all nodes, " + change));
        if (settings.waitsForMemory()) {
            report.appendToRollMessage("maxmemory will be raised when all pods have the higher memory limit;"
                    + " only values up to 95 % of the old limit are applied immediately");
        }
        if (!settings.problems().isEmpty()) {
            report.updateBlocked("SettingsNotDeclared", "redis.config: " + String.join("; ", settings.problems()));
        }
    }

    private void declareUsers(CoordinatorApi coordinators) {
        AclUserUpdater users = new AclUserUpdater(
                name -> applier.secret(names.namespace(), name),
                coordinators,
                report.before().users());
        report.users(users.apply(spec.users(), this::persistUsers));
        if (!users.problems().isEmpty()) {
            report.updateBlocked("UsersNotDeclared", String.join("; ", users.problems()));
        }
    }

    private void restartCoordinators(CoordinatorRestarts restarts, StatefulSet set) {
        restarts.blocked(set)
                .ifPresent(blocked -> report.updateBlocked(blocked.reason().name(), blocked.text()));
        restarts.podsToDelete(set).stream()
                .filter(pod -> applier.deletePod(pod, names.namespace()))
                .forEach(
                        pod -> publishEvent(
                                "PodReplaced",
                                "pod " + pod.pod()
                                        + " is outdated and not serving, and was deleted to be recreated from the new template"));
    }

    /**
     * Reads a Secret that the spec names. Returns empty and reports the problem if the Secret is missing or unusable.
     */
    private Optional<Secret> readValidSecret(
            String name, BiFunction<String, Optional<Secret>, Optional<String>> problemOf) {
        Optional<Secret> secret = applier.secret(names.namespace(), name);
        Optional<String> problem = problemOf.apply(name, secret);
        problem.ifPresent(text -> report.refused("SecretMissing", text));
        return problem.isPresent() ? Optional.empty() : secret;
    }

    private void reportNameTaken(HasMetadata taken) {
        report.refused(
                "NameTaken",
                "the " + taken.getKind() + " " + taken.getMetadata().getName()
                        + " already exists and does not belong to this cluster, so it was not"
                        + " changed: delete or rename it, or create the RedisCluster with another name");
    }

    /**
     * Returns the size for the volume claim templates. The templates of a StatefulSet are immutable, so they keep their
     * original size and the claims are expanded afterwards.
     */
    private String claimSize(List<StatefulSet> sets) {
        return sets.stream()
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                .map(claim -> claim.getSpec()
                        .getResources()
                        .getRequests()
                        .get("storage")
                        .toString())
                .findFirst()
                .orElseGet(() -> spec.storage() == null ? "" : spec.storage().size());
    }

    private ScalePlan scale(CoordinatorApi coordinators, CoordinatorsView snapshot, List<StatefulSet> sets) {
        ScalePlan scale = new ScalePlanner(spec.shards(), spec.podsPerShard(), snapshot, report.now())
                .plan(LivePods.sets(sets, redisPods()));
        if (scale.step().isEmpty()) {
            return scale;
        }
        if (!report.before().update().isEmpty()) {
            return ScalePlan.waiting("scaling waits until the replaced pods are back in sync");
        }
        try {
            if (scale.step().get() instanceof ScalePlan.StartOperation begin) {
                coordinators.startOperation(begin.kind(), begin.shard(), begin.nodes(), spec.migration());
            } else if (scale.step().get() instanceof ScalePlan.Switchover switchover) {
                coordinators.switchover(switchover.shard(), switchover.to());
            }
            publishEvent("Scaling", scale.text());
            return scale;
        } catch (CoordinatorsException e) {
            return ScalePlan.blocked(
                    e.code(), "the request to the coordinators failed (" + scale.text() + "): " + e.getMessage());
        }
    }

    private boolean isMaintenanceWindowOpen() {
        return MaintenanceWindows.isAnyOpen(spec.maintenanceWindows(), report.now());
    }

    private void publishEvent(String reason, String text) {
        applier.recordEvent(cluster, new ClusterEvent(false, reason, text), report.now());
    }

    /**
     * Returns the resources of this cluster that the spec no longer needs, such as unused StatefulSets and
     * PodDisruptionBudgets, disabled NetworkPolicies or the dashboard.
     */
    private List<HasMetadata> obsoleteResources(List<HasMetadata> desired) {
        Set<String> keep = desired.stream().map(Reconciliation::key).collect(Collectors.toSet());
        return live.types().stream()
                .filter(type -> type != Pod.class)
                .flatMap(type -> live.all(type).map(HasMetadata.class::cast))
                .filter(resource -> !keep.contains(key(resource)))
                .filter(resource -> resource.getMetadata().getDeletionTimestamp() == null)
                .filter(resource -> resource.hasOwnerReferenceFor(cluster))
                .toList();
    }

    private static String key(HasMetadata resource) {
        return resource.getKind() + "/" + resource.getMetadata().getName();
    }

    private List<Pod> redisPods() {
        return pods(ResourceNames.REDIS);
    }

    private List<Pod> pods(String component) {
        return pods().filter(pod -> isComponent(pod, component)).toList();
    }

    private Stream<Pod> pods() {
        return former.excludeOldPods(live.all(Pod.class));
    }

    private static boolean isComponent(Pod pod, String component) {
        return component.equals(pod.getMetadata().getLabels().get(ResourceNames.COMPONENT));
    }
}
