package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.api.MaintenanceWindow;
import io.slotkeeper.k8s.api.MetadataSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.CoordinatorsException;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.Directives;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.RenderRequest.Inherited;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.roll.RollPlanner;
import io.slotkeeper.k8s.roll.RollPlanner.ShardPods;
import io.slotkeeper.k8s.scale.ScalePlan;
import io.slotkeeper.k8s.scale.ScalePlanner;
import java.time.temporal.ChronoUnit;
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
    private final List<Pod> pods;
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
            List<Pod> pods,
            RedisResource coordinatorOwner,
            Optional<CoordinatorApi> coordinators,
            Optional<CoordinatorsView> view) {
        this.actions = actions;
        this.spec = actions.spec();
        this.names = actions.names();
        this.applier = actions.applier();
        this.report = actions.report();
        this.live = live;
        this.pods = pods;
        this.coordinatorOwner = coordinatorOwner;
        this.redisPods = LivePods.ofComponent(pods, ResourceNames.REDIS);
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

    void run(Images images, ClusterSecrets secrets, RedisServers servers, Bootstrap bootstrap) {
        Optional<String> refusal = formed || !redisSets.isEmpty() ? Optional.empty() : kept.refusal();
        if (refusal.isPresent()) {
            report.refused(KeptVolumes.REASON, refusal.get());
            return;
        }
        if (kept.groupSize() > 0) {
            report.expectLeader();
        }
        EncryptionSwitch encryption = new EncryptionSwitch(actions, allSets, pods, view);
        Inherited inherited = new Inherited(
                encryption.desired(isMaintenanceWindowOpen()), ClusterSecrets.nodeDomain(actions, redisSets));
        if (inherited.encryption() != Encryption.OFF && !new Certificates(actions, coordinatorOwner).ensure()) {
            return;
        }
        MemoryLimits memory = new MemoryLimits(spec.redis(), redisSets, redisPods);
        RedisConfigUpdater settings = new RedisConfigUpdater(
                spec,
                formed,
                coordinators,
                applier.resource(ConfigMap.class, names.namespace(), names.nodes()),
                redisSets,
                redisPods,
                kept.directives());
        Directives directives = names.hasNodes() ? settings.apply(memory) : Directives.of(spec);
        CoordinatorScaling group =
                new CoordinatorScaling(actions, kept, LivePods.ofComponent(pods, ResourceNames.COORDINATOR));
        boolean ownsCoordinators = actions.ownsCoordinators();
        view.filter(snapshot -> ownsCoordinators)
                .ifPresent(snapshot -> group.query(coordinators.orElseThrow(), snapshot));
        CoordinatorRestarts restarts = new CoordinatorRestarts(
                LivePods.ofComponent(pods, ResourceNames.COORDINATOR),
                group.podCount(coordinatorSet(allSets.stream()), formed),
                formed);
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
            roll(shards, secrets, servers);
        }
        settings.report(actions);
        if (view.filter(CoordinatorsView::ready).isPresent()) {
            new AclUserUpdater(actions, coordinators.orElseThrow()).apply();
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
                actions.ownsCoordinators()
                        ? restarts.count()
                        : coordinatorOwner.clusterSpec().coordinators().count(),
                directives,
                secrets.password().map(PasswordSecret::digest).orElse(""),
                isMaintenanceWindowOpen(),
                restarts.runningTemplateHashes(),
                restarts.mustWait(),
                restarts.initialSize(spec, allSets),
                Claims.templateSize(spec, redisSets),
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
        for (StatefulSet before : redisSets) {
            statefulSet(builtIn.stream(), name(before))
                    .ifPresent(after -> actions.claims()
                            .deleteOfRemovedPods(before, after.getSpec().getReplicas()));
        }
        coordinatorSet.ifPresent(set -> restartCoordinators(restarts, set));
        obsoleteResources(desired).forEach(applier::delete);
        return true;
    }

    private Optional<StatefulSet> coordinatorSet(Stream<? extends HasMetadata> resources) {
        return statefulSet(resources, names.coordinators());
    }

    private static Optional<StatefulSet> statefulSet(Stream<? extends HasMetadata> resources, String name) {
        return resources
                .filter(resource ->
                        resource instanceof StatefulSet && name(resource).equals(name))
                .map(StatefulSet.class::cast)
                .findFirst();
    }

    private int outdatedCoordinators(List<HasMetadata> desired) {
        return coordinatorSet(desired.stream())
                .map(new PodOverview(allSets, pods, applier::podCreationFailure, report.now())::outdatedCoordinators)
                .orElse(0);
    }

    private void restartCoordinators(CoordinatorRestarts restarts, StatefulSet set) {
        restarts.blocked(set).ifPresent(report::updateBlocked);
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
        return live.allButPods()
                .filter(resource -> !keep.contains(key(resource)))
                .filter(resource -> !resource.isMarkedForDeletion())
                .filter(resource -> resource.hasOwnerReferenceFor(actions.cluster()))
                .toList();
    }

    private static String key(HasMetadata resource) {
        return resource.getKind() + "/" + name(resource);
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
                .map(plan -> execute(plan, coordinators.orElseThrow()))
                .orElse(ScalePlan.NONE);
        report.scaling(scale);
        return scale;
    }

    /** Executes the plan's step, if it has one, and returns the plan for the status. */
    private ScalePlan execute(ScalePlan plan, CoordinatorApi api) {
        if (plan.step().isEmpty()) {
            return plan;
        }
        if (!report.before().update().isEmpty()) {
            return ScalePlan.waiting("scaling waits until the replaced pods are back in sync");
        }
        ScalePlan result = actions.scale(plan.text(), () -> {
            switch (plan.step().get()) {
                case ScalePlan.StartOperation start ->
                    api.startOperation(start.kind(), start.shard(), start.nodes(), spec.migration());
                case ScalePlan.Switchover(String shard, String to) -> api.switchover(shard, to);
            }
        });
        return result.blocked().isPresent() ? result : plan;
    }

    private void roll(List<ShardPods> shards, ClusterSecrets secrets, RedisServers servers) {
        RollPlan roll = new RollPlanner(spec.update(), isMaintenanceWindowOpen(), view, formed, report.now())
                .plan(shards, report.before().update());
        Optional<RollPlan.Blocked> passwordProblem =
                secrets.rotationProblem(LivePods.otherPodsInShards(roll.actions(), view, redisPods), servers);
        report.rolling(roll);
        List<UpdateStep> steps = new ArrayList<>(roll.steps());
        passwordProblem.ifPresentOrElse(
                report::updateBlocked, () -> roll.actions().forEach(action -> execute(action, steps)));
        report.steps(steps);
    }

    private void execute(RollPlan.Action action, List<UpdateStep> steps) {
        if (action instanceof RollPlan.ReplacePod pod && actions.deletePod(pod)) {
            actions.recordEvent(
                    "PodReplaced",
                    "pod " + pod.pod() + " is outdated and was deleted to be recreated from the new template");
            steps.removeIf(step -> step.pod().equals(pod.pod()));
            steps.add(new UpdateStep(
                    pod.pod(),
                    pod.uid(),
                    report.now().truncatedTo(ChronoUnit.SECONDS).toString()));
        } else if (action instanceof RollPlan.SwitchOver(String shard)) {
            switchOver(shard);
        }
    }

    private void switchOver(String shard) {
        try {
            coordinators.orElseThrow().switchover(shard);
            actions.recordEvent(
                    "HandedOver",
                    "shard " + shard
                            + " was switched over to a replica, so that the pod of the old primary can be replaced");
        } catch (CoordinatorsException e) {
            report.updateBlocked(
                    "SwitchoverRefused", "shard " + shard + " cannot be switched over yet: " + e.getMessage());
        }
    }

    private void tolerateFailure(Runnable step) {
        try {
            step.run();
        } catch (KubernetesClientException e) {
            report.degraded(Applier.reason(e), e.getMessage());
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
        return MaintenanceWindow.isAnyOpen(spec.maintenanceWindows(), report.now());
    }
}
