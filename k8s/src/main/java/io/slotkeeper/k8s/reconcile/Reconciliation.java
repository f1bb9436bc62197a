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
import io.slotkeeper.k8s.redis.Logins;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.Directives;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.render.Request;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.Roll;
import io.slotkeeper.k8s.roll.RollPlanner;
import io.slotkeeper.k8s.roll.ShardPods;
import io.slotkeeper.k8s.roll.Windows;
import io.slotkeeper.k8s.scale.Scale;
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
 *   <li>Annotate new pods with their zone, and undo the drains that agent restarts have left ({@link PodUpkeep}).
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
    private final Logins logins;
    private final FormerCluster former;
    private final RedisVolumes volumes;
    private final StatusReport report;

    Reconciliation(RedisCluster cluster, LiveResources live, Applier applier, Logins logins, Instant now) {
        this.cluster = cluster;
        this.spec = cluster.getSpec();
        this.names = ResourceNames.of(cluster);
        this.live = live;
        this.applier = applier;
        this.logins = logins;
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
            } else if (former.isThere()) {
                report.refused(
                        "FormerClusterRemains",
                        "the resources of a deleted RedisCluster with the same name"
                                + " still exist: this cluster is created when they are gone");
            } else {
                Optional<Secret> tokens = applier.secret(names.namespace(), names.api());
                Optional<CoordinatorApi> coordinators =
                        factory.of(pods(ResourceNames.COORDINATOR), tokens.flatMap(ApiTokens::admin));
                view = ask(coordinators);
                // Label the pods even if the cluster is paused. Otherwise Kubernetes nodes could not be drained.
                view.ifPresent(new PodUpkeep(applier, redisPods())::labelJoined);
                if (spec.paused()) {
                    report.paused();
                } else if (hasTokens(tokens)) {
                    work(images, coordinators, view);
                }
            }
        } catch (KubernetesClientException e) {
            report.refused(Refusal.reason(e), e.getMessage());
            LOG.warn("{}/{}: a request to the API server failed: {}", names.namespace(), names.cluster(), e.getMessage());
        }
        report.seen(view, live.all(StatefulSet.class).toList(), pods().toList(), applier::whyNoPodIsMade);
        if (spec.backup() != null) {
            report.backups(new Backups(
                    live.all(CronJob.class).findFirst(), live.all(Job.class).toList(), pods(ResourceNames.BACKUP)));
        }
        RedisClusterStatus status = report.toStatus();
        if (!status.equals(cluster.getStatus())) {
            applier.status(cluster, status);
            News.of(report.before().conditions(), status.conditions())
                    .forEach(news -> applier.record(cluster, news, report.now()));
        }
        return report.isUnderWay();
    }

    /**
     * Creates the API token Secret if it is missing. Returns false and reports the problem if the existing Secret is
     * unusable.
     */
    private boolean hasTokens(Optional<Secret> tokens) {
        if (tokens.isEmpty()) {
            applier.create(ApiTokens.make(cluster, new SecureRandom()));
            return true;
        }
        Optional<String> problem = ApiTokens.problem(tokens.get());
        problem.ifPresent(text -> report.refused("SecretMissing", text));
        return problem.isEmpty();
    }

    private Optional<CoordinatorsView> ask(Optional<CoordinatorApi> coordinators) {
        try {
            return coordinators.map(CoordinatorApi::view);
        } catch (CoordinatorsException e) {
            report.unreachable(e.getMessage());
            return Optional.empty();
        }
    }

    private void work(Images images, Optional<CoordinatorApi> coordinators, Optional<CoordinatorsView> view) {
        Optional<String> authority = Optional.ofNullable(spec.tls())
                .flatMap(tls -> usable(tls.secretName(), TlsSecret::problem))
                .map(TlsSecret::authority);
        Optional<PasswordSecret> password = Optional.ofNullable(spec.auth())
                .flatMap(auth -> usable(auth.secretName(), PasswordSecret::problem))
                .map(PasswordSecret::new);
        if ((spec.tls() != null && authority.isEmpty()) || (spec.auth() != null && password.isEmpty())) {
            return;
        }
        // Read from the API server: the desired sizes depend on this list, and the caches may be empty right after the
        // operator has started.
        List<StatefulSet> all = applier.statefulSets(names);
        List<StatefulSet> sets = all.stream().filter(Shape::isRedis).toList();
        boolean formed = isFormed(view);
        Settings settings = new Settings(
                spec,
                formed,
                coordinators.filter(api -> view.isPresent()),
                applier.configMap(names.namespace(), names.nodes()),
                sets);
        Directives directives = settings.declare(new MemoryLimits(spec.redis(), sets, redisPods()));
        CoordinatorRestarts restarts = new CoordinatorRestarts(
                pods(ResourceNames.COORDINATOR), spec.coordinators().count(), formed);
        List<HasMetadata> wanted = Rendering.of(new Request(
                cluster,
                images,
                Shape.of(spec, names, sets, view, formed),
                directives,
                password.map(PasswordSecret::digest).orElse(""),
                windowOpen(),
                restarts.running(),
                restarts.mustWait(),
                restarts.firstSize(spec, all),
                claimSize(sets)));
        List<HasMetadata> usual = wanted.stream()
                .filter(resource -> !(resource instanceof GenericKubernetesResource))
                .toList();
        Optional<HasMetadata> taken = usual.stream()
                .filter(resource -> applier.isTaken(resource, live))
                .findFirst();
        if (taken.isPresent()) {
            refuseName(taken.get());
            return;
        }
        // Use the StatefulSet from before this apply: a pod that is deleted just as the template changes might be
        // recreated from the old one.
        Optional<StatefulSet> coordinatorSet = live.all(StatefulSet.class)
                .filter(set -> set.getMetadata().getName().equals(names.coordinators()))
                .findFirst();
        usual.forEach(resource -> applier.apply(resource, live));
        volumes.deleteOfRemovedPods(sets, usual);
        coordinatorSet.ifPresent(set -> restart(restarts, set));
        surplus(wanted).forEach(applier::delete);
        PodUpkeep upkeep = new PodUpkeep(applier, redisPods());
        upkeep.tellZones(spec.placement().zoneLabel());
        view.ifPresent(known -> upkeep.undoDrainsOfRestartedAgents(coordinators.orElseThrow(), known));

        Scale scale = view.map(known -> scale(coordinators.orElseThrow(), known, sets))
                .orElse(Scale.NONE);
        report.scaling(scale);
        List<ShardPods> shards = LivePods.of(wanted, sets, redisPods(), formed);
        if ((scale.allowsRoll() && !settings.blocksRoll())
                || !RollPlanner.stuck(shards, report.before().update()).isEmpty()) {
            Roll roll = new RollPlanner(spec.update(), windowOpen(), view, formed, report.now())
                    .plan(shards, report.before().update());
            Optional<Roll.Blocked> locked = password.map(secret -> new PasswordChange(secret, authority, logins))
                    .flatMap(change -> change.problem(LivePods.beside(roll.actions(), view, redisPods())));
            new RollingUpdate(cluster, applier, coordinators, report).carryOut(roll, locked);
        }
        reportSettings(settings);
        if (view.filter(CoordinatorsView::ready).isPresent()) {
            declareUsers(coordinators.orElseThrow());
        }
        // These steps come last so that their failure affects nothing else. The storage class may not support
        // expansion, and the ServiceMonitor type does not exist without the Prometheus operator.
        if (spec.storage() != null && !claimSize(sets).equals(spec.storage().size())) {
            applier.growVolumes(names, spec.storage().size());
        }
        wanted.stream()
                .filter(GenericKubernetesResource.class::isInstance)
                .filter(monitor -> !applier.applyServiceMonitor((GenericKubernetesResource) monitor))
                .forEach(this::refuseName);
        if (!spec.monitoring().serviceMonitor()) {
            applier.deleteServiceMonitor(cluster);
        }
    }

    /** Returns whether the cluster has ever had a slot map. */
    private boolean isFormed(Optional<CoordinatorsView> view) {
        return !report.before().shards().isEmpty()
                || view.filter(known -> !known.shards().isEmpty()).isPresent();
    }

    /**
     * Writes the user names to the status immediately. The regular status write comes only at the end of the
     * reconciliation, and is skipped if the status is unchanged.
     */
    private void note(List<String> users) {
        cluster.setStatus(report.before().withUsers(users));
        applier.status(cluster, cluster.getStatus());
    }

    private void reportSettings(Settings settings) {
        settings.changes().forEach(change -> tell("SettingChanged", "on all nodes, " + change));
        if (settings.waitsForMemory()) {
            report.waitsForRoll(
                    "maxmemory will be raised when all pods have the higher memory limit;"
                            + " only values up to 95 % of the old limit are applied immediately");
        }
        if (!settings.problems().isEmpty()) {
            report.updateBlocked("SettingsNotDeclared", "redis.config: " + String.join("; ", settings.problems()));
        }
    }

    private void declareUsers(CoordinatorApi coordinators) {
        Users users = new Users(
                name -> applier.secret(names.namespace(), name),
                coordinators,
                report.before().users());
        report.users(users.declare(spec.users(), this::note));
        if (!users.problems().isEmpty()) {
            report.updateBlocked("UsersNotDeclared", String.join("; ", users.problems()));
        }
    }

    private void restart(CoordinatorRestarts restarts, StatefulSet set) {
        restarts.blocked(set).ifPresent(why -> report.updateBlocked(why.reason().name(), why.text()));
        restarts.replaced(set).stream()
                .filter(pod -> applier.replace(pod, names.namespace()))
                .forEach(pod -> tell(
                        "PodReplaced", "pod " + pod.pod() + " is outdated and not serving, and was deleted to be recreated from the new template"));
    }

    /**
     * Reads a Secret that the spec names. Returns empty and reports the problem if the Secret is missing or unusable.
     */
    private Optional<Secret> usable(String name, BiFunction<String, Optional<Secret>, Optional<String>> problemOf) {
        Optional<Secret> secret = applier.secret(names.namespace(), name);
        Optional<String> problem = problemOf.apply(name, secret);
        problem.ifPresent(text -> report.refused("SecretMissing", text));
        return problem.isPresent() ? Optional.empty() : secret;
    }

    private void refuseName(HasMetadata taken) {
        report.refused(
                "NameTaken",
                "the " + taken.getKind() + " " + taken.getMetadata().getName() + " already exists and does not belong to this cluster, so it was not"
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

    private Scale scale(CoordinatorApi coordinators, CoordinatorsView known, List<StatefulSet> sets) {
        Scale scale = new ScalePlanner(spec.shards(), spec.podsPerShard(), known, report.now())
                .plan(LivePods.sets(sets, redisPods()));
        if (scale.step().isEmpty()) {
            return scale;
        }
        if (!report.before().update().isEmpty()) {
            return Scale.waiting("scaling waits until the replaced pods are back in sync");
        }
        try {
            if (scale.step().get() instanceof Scale.Begin begin) {
                coordinators.begin(begin.kind(), begin.shard(), begin.nodes(), spec.migration());
            } else if (scale.step().get() instanceof Scale.HandOver over) {
                coordinators.switchover(over.shard(), over.to());
            }
            tell("Scaling", scale.text());
            return scale;
        } catch (CoordinatorsException e) {
            return Scale.blocked(e.code(), "the request to the coordinators failed (" + scale.text() + "): " + e.getMessage());
        }
    }

    private boolean windowOpen() {
        return Windows.open(spec.maintenanceWindows(), report.now());
    }

    private void tell(String reason, String text) {
        applier.record(cluster, new News(false, reason, text), report.now());
    }

    /**
     * Returns the resources of this cluster that the spec no longer needs, such as unused StatefulSets and
     * PodDisruptionBudgets, disabled NetworkPolicies or the dashboard.
     */
    private List<HasMetadata> surplus(List<HasMetadata> wanted) {
        Set<String> keep = wanted.stream().map(Reconciliation::key).collect(Collectors.toSet());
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
        return former.without(live.all(Pod.class));
    }

    private static boolean isComponent(Pod pod, String component) {
        return component.equals(pod.getMetadata().getLabels().get(ResourceNames.COMPONENT));
    }
}
