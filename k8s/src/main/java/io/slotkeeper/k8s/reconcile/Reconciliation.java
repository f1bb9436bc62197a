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
 * One look at one cluster:
 *
 * <pre>
 * 1 protect the volumes (RedisVolumes); refuse a spec that cannot work; do nothing else when it is paused
 * 2 read the password's Secret, ask the coordinators, label the pods that have joined
 * 3 have changed settings declared that servers take while they run
 * 4 apply what is missing or differs, delete what is too much
 * 5 tell new pods their zone, undo the drains that restarts of agents have left (PodUpkeep)
 * 6 take one step towards the size of the spec (ScalePlanner)
 * 7 when that asks nothing of the coordinators, replace at most a few outdated pods (RollPlanner)
 * 8 have the users of the spec declared
 * 9 write the status, when it differs
 * </pre>
 *
 * Whatever stops a step ends up in a condition. Blocks; for one thread, used once.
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

    /** Runs it; whether something is under way, so that another look is due soon. */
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
                        "a deleted RedisCluster had this name, and what belonged to it is not gone yet: this one is made"
                                + " afterwards");
            } else {
                Optional<Secret> tokens = applier.secret(names.namespace(), names.api());
                Optional<CoordinatorApi> coordinators =
                        factory.of(pods(ResourceNames.COORDINATOR), tokens.flatMap(ApiTokens::admin));
                view = ask(coordinators);
                // Also while it is paused: machines could not be drained otherwise.
                view.ifPresent(new PodUpkeep(applier, redisPods())::labelJoined);
                if (spec.paused()) {
                    report.paused();
                } else if (hasTokens(tokens)) {
                    work(images, coordinators, view);
                }
            }
        } catch (KubernetesClientException e) {
            report.refused(Refusal.reason(e), e.getMessage());
            LOG.warn("{}/{}: the API server refused: {}", names.namespace(), names.cluster(), e.getMessage());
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

    /** Makes them when there are none; when they cannot be used the report says why. */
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
        // Read from the API server: caches may be empty when an operator has just started, and sizes follow from this.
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
        // As it was before this look: pods that are deleted at the moment of a change might come back unchanged.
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
        tell(settings);
        if (view.filter(CoordinatorsView::ready).isPresent()) {
            declareUsers(coordinators.orElseThrow());
        }
        // These last, since nothing else may suffer when they are refused: a storage class may not support growth,
        // and the type may not be known where the Prometheus operator is not installed.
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

    /** Whether the cluster was ever seen with a slot map. */
    private boolean isFormed(Optional<CoordinatorsView> view) {
        return !report.before().shards().isEmpty()
                || view.filter(known -> !known.shards().isEmpty()).isPresent();
    }

    /** At once: the status is written at the end of a look, and not if it is what it was. */
    private void note(List<String> users) {
        cluster.setStatus(report.before().withUsers(users));
        applier.status(cluster, cluster.getStatus());
    }

    private void tell(Settings settings) {
        settings.changes().forEach(change -> tell("SettingChanged", "on all nodes " + change));
        if (settings.waitsForMemory()) {
            report.waitsForRoll(
                    "maxmemory is raised when all pods have the higher memory limit; up to 95 % of the old one hold at once");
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
                        "PodReplaced", "pod " + pod.pod() + " does not serve and was deleted, to come back changed"));
    }

    /** A Secret of the spec; when it cannot be used the report says why. */
    private Optional<Secret> usable(String name, BiFunction<String, Optional<Secret>, Optional<String>> problemOf) {
        Optional<Secret> secret = applier.secret(names.namespace(), name);
        Optional<String> problem = problemOf.apply(name, secret);
        problem.ifPresent(text -> report.refused("SecretMissing", text));
        return problem.isPresent() ? Optional.empty() : secret;
    }

    private void refuseName(HasMetadata taken) {
        report.refused(
                "NameTaken",
                "there is a " + taken.getKind() + " " + taken.getMetadata().getName()
                        + " that does not belong to this cluster, and it is left alone: delete it or give it another name,"
                        + " or create the RedisCluster under another one");
    }

    /** What StatefulSets ask for cannot be changed: it stays what it was, and the volumes grow afterwards. */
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
            return Scale.waiting("pods that were replaced come back first");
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
            return Scale.blocked(e.code(), scale.text() + ", but the coordinators refuse: " + e.getMessage());
        }
    }

    private boolean windowOpen() {
        return Windows.open(spec.maintenanceWindows(), report.now());
    }

    private void tell(String reason, String text) {
        applier.record(cluster, new News(false, reason, text), report.now());
    }

    /** Redis pods and budgets that are used no more, policies that were switched off, a dashboard. */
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
