package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.api.MetadataSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.redis.PasswordProbe;
import io.slotkeeper.k8s.render.Directives;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.Inherited;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.MaintenanceWindows;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.RollPlanner;
import io.slotkeeper.k8s.roll.ShardPods;
import io.slotkeeper.k8s.scale.ScalePlan;
import io.slotkeeper.k8s.scale.ScalePlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves a cluster one step towards its spec:
 *
 * <ol>
 *   <li>Refuse a new resource that does not fit the volumes of its predecessor ({@link KeptVolumes}).
 *   <li>Issue and renew the {@link Certificates}.
 *   <li>Apply changed Redis settings that need no restart.
 *   <li>Apply the resources that are missing or differ, and delete those that are no longer needed.
 *   <li>Annotate new pods with their zone, and undo the drains that agent restarts have left ({@link PodMaintenance}).
 *   <li>Stop here while processes restart to change their encryption ({@link EncryptionSwitch}).
 *   <li>Take one scaling step for the coordinators ({@link GroupPlanner}) and one for the shards ({@link ScalePlanner}).
 *   <li>If the shards' scaling needs nothing from the coordinators, replace a limited number of outdated pods
 *       ({@link RollPlanner}).
 *   <li>Apply the ACL users of the spec, and load the initial data ({@link Bootstrap}).
 *   <li>Expand and label the volumes, and apply the ServiceMonitor. A failure of these affects nothing else.
 * </ol>
 *
 * <p>An instance is used once, by one thread, and blocks.
 */
final class SpecRollout {
    private final ClusterActions actions;
    private final RedisClusterSpec spec;
    private final ResourceNames names;
    private final Applier applier;
    private final StatusReport report;
    private final LiveResources live;
    private final ClusterPods pods;
    private final RedisResource coordinatorOwner;
    private final List<Pod> redisPods;
    private final Optional<CoordinatorApi> coordinators;
    private final Optional<CoordinatorsView> view;
    private final KeptVolumes kept;
    private final List<StatefulSet> allSets;
    private final List<StatefulSet> redisSets;

    /** Whether the cluster has ever had a slot map, or shared coordinators a leader. */
    private final boolean formed;

    /** Reads the StatefulSets and the volume claims. {@code coordinators} and {@code view} are empty if no coordinator answers. */
    SpecRollout(
            ClusterActions actions,
            LiveResources live,
            ClusterPods pods,
            RedisResource coordinatorOwner,
            Optional<CoordinatorApi> coordinators,
            Optional<CoordinatorsView> view) {
        this.actions = actions;
        this.spec = actions.cluster().clusterSpec();
        this.names = actions.names();
        this.applier = actions.applier();
        this.report = actions.report();
        this.live = live;
        this.pods = pods;
        this.coordinatorOwner = coordinatorOwner;
        this.redisPods = pods.of(ResourceNames.REDIS);
        this.coordinators = coordinators;
        this.view = view;
        this.kept = new KeptVolumes(
                actions.cluster(),
                actions.claims().of(ResourceNames.COORDINATOR),
                actions.claims().of(ResourceNames.REDIS));
        // Read from the API server: the desired sizes depend on this list, and the caches may be empty right after the
        // operator has started.
        this.allSets = applier.statefulSets(names);
        this.redisSets = allSets.stream().filter(StatefulSetSizes::isRedis).toList();
        this.formed = names.hasNodes()
                ? !report.before().shards().isEmpty()
                        || view.filter(snapshot -> !snapshot.shards().isEmpty()).isPresent()
                : !kept.formerVoters().isEmpty()
                        || view.flatMap(CoordinatorsView::leader).isPresent();
    }

    void run(Images images, ClusterSecrets secrets, PasswordProbe passwordProbe, Bootstrap bootstrap) {
        Optional<String> refusal = formed || !redisSets.isEmpty() ? Optional.empty() : kept.refusal();
        if (refusal.isPresent()) {
            report.refused(KeptVolumes.REASON, refusal.get());
            return;
        }
        if (kept.groupSize() > 0) {
            report.expectLeader();
        }
        EncryptionSwitch encryption = new EncryptionSwitch(actions, allSets, pods, view);
        Inherited inherited =
                new Inherited(encryption.desired(isMaintenanceWindowOpen()), TlsSecret.nodeDomain(actions, redisSets));
        if (inherited.encryption() != Encryption.OFF && !new Certificates(actions, coordinatorOwner).ensure()) {
            return;
        }
        MemoryLimits memory = new MemoryLimits(spec.redis(), redisSets, redisPods);
        RedisConfigUpdater settings = new RedisConfigUpdater(
                spec,
                formed,
                coordinators,
                applier.configMap(names.namespace(), names.nodes()),
                redisSets,
                kept.directives());
        Directives directives = names.hasNodes() ? settings.apply(memory) : Directives.of(spec);
        CoordinatorScaling group = new CoordinatorScaling(actions, kept, pods.of(ResourceNames.COORDINATOR));
        boolean ownsCoordinators = spec.coordinators().shared() == null;
        view.filter(snapshot -> ownsCoordinators)
                .ifPresent(snapshot -> group.query(coordinators.orElseThrow(), snapshot));
        CoordinatorRestarts restarts = new CoordinatorRestarts(
                pods.of(ResourceNames.COORDINATOR), group.podCount(coordinatorSet(allSets.stream()), formed), formed);
        List<HasMetadata> desired = new ArrayList<>(render(images, directives, secrets, restarts, inherited));
        // A backup of the incomplete data would become the newest one.
        desired.removeIf(resource -> resource instanceof CronJob && bootstrap.isPending());
        if (!applyResources(desired, restarts)) {
            return;
        }
        maintainPods();
        if (!encryption.advance(inherited.encryption())) {
            return;
        }
        report.users(Stream.concat(report.users().stream(), kept.users().stream())
                .distinct()
                .sorted()
                .toList());
        List<ShardPods> shards = LivePods.of(desired, redisSets, redisPods, formed);
        report.outdated(RollPlanner.countOutdated(shards), outdatedCoordinators(desired));
        ScalePlan scale = scaleShards(memory);
        if ((scale.allowsRoll() && !settings.blocksRoll())
                || !RollPlanner.stuckPods(shards, report.before().update()).isEmpty()) {
            roll(shards, secrets, passwordProbe);
        }
        reportSettings(settings);
        if (view.filter(CoordinatorsView::ready).isPresent()) {
            declareUsers(coordinators.orElseThrow());
        }
        // Record first: the mark on a voter's claim is what gets the volume deleted after the voter's removal.
        Map<String, String> applied =
                formed && names.hasNodes() ? kept.appliedState(directives, report.users()) : Map.of();
        if (ownsCoordinators) {
            group.recordOnClaims(applied);
            report.scaling(group.advance(restarts.count()));
        } else {
            kept.redis().forEach(claim -> actions.claims().annotate(claim, applied));
        }
        desired.stream()
                .filter(Job.class::isInstance)
                .forEach(job -> bootstrap.advance(
                        (Job) job, view.filter(CoordinatorsView::ready).isPresent()));
        tolerateFailure(this::expandVolumes);
        tolerateFailure(() -> actions.claims()
                .addMetadata(Objects.requireNonNullElse(spec.volumeClaimMetadata(), MetadataSpec.NONE)));
        tolerateFailure(() -> applyServiceMonitor(desired));
        kept.mismatch().ifPresent(text -> report.degraded(KeptVolumes.REASON, text));
    }

    private List<HasMetadata> render(
            Images images,
            Directives directives,
            ClusterSecrets secrets,
            CoordinatorRestarts restarts,
            Inherited inherited) {
        return Rendering.of(new RenderRequest(
                actions.cluster(),
                images,
                StatefulSetSizes.of(spec, names, redisSets, view, formed),
                spec.coordinators().shared() == null
                        ? restarts.count()
                        : coordinatorOwner.clusterSpec().coordinators().count(),
                directives,
                secrets.password().map(PasswordSecret::digest).orElse(""),
                isMaintenanceWindowOpen(),
                restarts.runningTemplateHashes(),
                restarts.mustWait(),
                restarts.initialSize(spec, allSets),
                RedisVolumes.templateSize(spec, redisSets),
                coordinatorOwner,
                inherited));
    }

    /** Applies the resources of built-in types, except the bootstrap Job. Returns false, and applies nothing, if one of their names is taken. */
    private boolean applyResources(List<HasMetadata> desired, CoordinatorRestarts restarts) {
        List<HasMetadata> builtIn = desired.stream()
                .filter(resource -> !(resource instanceof GenericKubernetesResource) && !(resource instanceof Job))
                .toList();
        Optional<HasMetadata> taken = builtIn.stream()
                .filter(resource -> applier.isNameTaken(resource, live))
                .findFirst();
        if (taken.isPresent()) {
            report.nameTaken(taken.get(), "");
            return false;
        }
        // Use the StatefulSet from before this apply: a pod that is deleted just as the template changes might be
        // recreated from the old one.
        Optional<StatefulSet> coordinatorSet = coordinatorSet(live.all(StatefulSet.class));
        builtIn.forEach(resource -> applier.apply(resource, live));
        new RedisVolumes(applier, actions.claims()).deleteClaimsOfRemovedPods(redisSets, builtIn);
        coordinatorSet.ifPresent(set -> restartCoordinators(restarts, set));
        obsoleteResources(desired).forEach(applier::delete);
        return true;
    }

    private Optional<StatefulSet> coordinatorSet(Stream<? extends HasMetadata> resources) {
        return resources
                .filter(resource -> resource instanceof StatefulSet
                        && resource.getMetadata().getName().equals(names.coordinators()))
                .map(StatefulSet.class::cast)
                .findFirst();
    }

    private int outdatedCoordinators(List<HasMetadata> desired) {
        return coordinatorSet(desired.stream())
                .map(
                        new PodOverview(allSets, pods.all(), applier::podCreationFailure, report.now())
                                ::outdatedCoordinators)
                .orElse(0);
    }

    private void restartCoordinators(CoordinatorRestarts restarts, StatefulSet set) {
        restarts.blocked(set)
                .ifPresent(blocked -> report.updateBlocked(blocked.reason().name(), blocked.text()));
        restarts.podsToDelete(set).stream()
                .filter(actions::deletePod)
                .forEach(
                        pod -> actions.recordEvent(
                                "PodReplaced",
                                "pod " + pod.pod()
                                        + " is outdated and not serving, and was deleted to be recreated from the new template"));
    }

    /**
     * Returns the resources of this cluster that the spec no longer needs, such as unused StatefulSets and
     * PodDisruptionBudgets, disabled NetworkPolicies or the dashboard.
     */
    private List<HasMetadata> obsoleteResources(List<HasMetadata> desired) {
        Set<String> keep = desired.stream().map(SpecRollout::key).collect(Collectors.toSet());
        return live.types().stream()
                .filter(type -> type != Pod.class)
                .flatMap(type -> live.all(type).map(HasMetadata.class::cast))
                .filter(resource -> !keep.contains(key(resource)))
                .filter(resource -> resource.getMetadata().getDeletionTimestamp() == null)
                .filter(resource -> resource.hasOwnerReferenceFor(actions.cluster()))
                .toList();
    }

    private static String key(HasMetadata resource) {
        return resource.getKind() + "/" + resource.getMetadata().getName();
    }

    private void maintainPods() {
        PodMaintenance maintenance = new PodMaintenance(applier, redisPods);
        // This comes first, because a new agent starts as soon as it has its zone.
        maintenance.annotateOutsideAddresses(live.all(Service.class).toList());
        maintenance.annotateZones(spec.placement().zoneLabel());
        view.ifPresent(snapshot -> maintenance.undoDrainsOfRestartedAgents(coordinators.orElseThrow(), snapshot));
    }

    private ScalePlan scaleShards(MemoryLimits memory) {
        ScalePlan scale = view.map(snapshot -> new ScalePlanner(
                                spec.shards(), spec.podsPerShard(), memory.lowestLimit(), snapshot, report.now())
                        .plan(LivePods.sets(redisSets, redisPods)))
                .map(plan -> new ShardScaling(actions, coordinators.orElseThrow()).execute(plan))
                .orElse(ScalePlan.NONE);
        report.scaling(scale);
        return scale;
    }

    private void roll(List<ShardPods> shards, ClusterSecrets secrets, PasswordProbe passwordProbe) {
        RollPlan roll = new RollPlanner(spec.update(), isMaintenanceWindowOpen(), view, formed, report.now())
                .plan(shards, report.before().update());
        Optional<RollPlan.Blocked> passwordProblem = secrets.password()
                .map(secret -> new PasswordRotationCheck(secret, secrets.caCertificates(), passwordProbe))
                .flatMap(check -> check.problem(LivePods.otherPodsInShards(roll.actions(), view, redisPods)));
        new RollingUpdate(actions, coordinators).execute(roll, passwordProblem);
    }

    private void reportSettings(RedisConfigUpdater settings) {
        settings.changes().forEach(change -> actions.recordEvent("SettingChanged", "on all nodes, " + change));
        if (settings.waitsForMemory()) {
            report.appendToRollMessage("maxmemory will be raised when all pods have the higher memory limit;"
                    + " only values up to 95 % of the old limit are applied immediately");
        }
        if (!settings.problems().isEmpty()) {
            report.updateBlocked("SettingsNotDeclared", "redis.config: " + String.join("; ", settings.problems()));
        }
    }

    private void declareUsers(CoordinatorApi api) {
        AclUserUpdater users = new AclUserUpdater(name -> applier.secret(names.namespace(), name), api, report.users());
        report.users(users.apply(spec.users(), this::persistUsers));
        if (!users.problems().isEmpty()) {
            report.updateBlocked("UsersNotDeclared", String.join("; ", users.problems()));
        }
    }

    /**
     * Writes the user names to the status immediately. The regular status write comes only at the end of the
     * reconciliation, and is skipped if the status is unchanged.
     */
    private void persistUsers(List<String> users) {
        actions.cluster().replaceStatus(report.before().withUsers(users));
        applier.writeStatus(actions.cluster());
    }

    private void tolerateFailure(Runnable step) {
        try {
            step.run();
        } catch (KubernetesClientException e) {
            report.degraded(ApiServerErrors.reason(e), e.getMessage());
        }
    }

    private void expandVolumes() {
        if (spec.storage() != null) {
            actions.claims().expand(ResourceNames.REDIS, spec.storage().size());
        }
        actions.claims().expand(ResourceNames.COORDINATOR, spec.coordinators().storageSize());
    }

    private void applyServiceMonitor(List<HasMetadata> desired) {
        desired.stream()
                .filter(GenericKubernetesResource.class::isInstance)
                .filter(monitor -> !applier.applyServiceMonitor((GenericKubernetesResource) monitor))
                .forEach(monitor -> report.degraded("NameTaken", report.nameTakenText(monitor)));
        if (!spec.monitoring().serviceMonitor()) {
            applier.deleteServiceMonitor(actions.cluster());
        }
    }

    private boolean isMaintenanceWindowOpen() {
        return MaintenanceWindows.isAnyOpen(spec.maintenanceWindows(), report.now());
    }
}
