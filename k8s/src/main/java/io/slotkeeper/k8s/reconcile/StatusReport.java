package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.api.RedisClusterStatus;
import io.slotkeeper.k8s.api.RedisClusterStatus.OperationSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.ShardSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.ShardFinding;
import io.slotkeeper.k8s.reconcile.Conditions.ConditionType;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.scale.ScalePlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects the results of one reconciliation and builds the cluster's status from them. Not thread-safe. */
final class StatusReport {
    private static final String AWAITS_REPLICAS = "WaitingForReplicas";

    private final RedisResource cluster;
    private final RedisClusterStatus before;
    private final Conditions conditions;
    private final Instant now;
    private Optional<CoordinatorsView> view = Optional.empty();
    private List<UpdateStep> steps;
    private List<String> users;
    private Optional<String> lastBackup = Optional.empty();
    private Optional<String> stopReason = Optional.empty();
    private Optional<String> unreachable = Optional.empty();
    private boolean degraded;
    private boolean hasExistingGroup;
    private int outdatedRedisPods;
    private int outdatedCoordinators;
    private Optional<RollPlan.Blocked> rollBlocked = Optional.empty();
    private String rollRemark = "";
    private final List<String> scalingTexts = new ArrayList<>();

    StatusReport(RedisResource cluster, Instant now) {
        this.cluster = cluster;
        this.now = now;
        this.before = cluster.clusterStatus();
        this.steps = before.update();
        this.users = before.users();
        this.conditions = new Conditions(
                before.conditions(),
                Objects.requireNonNullElse(cluster.getMetadata().getGeneration(), 0L),
                now);
        if (cluster.clusterSpec().bootstrap() != null) {
            conditions.keep(ConditionType.Bootstrapped);
        }
    }

    boolean isBootstrapped() {
        return conditions.isTrue(ConditionType.Bootstrapped);
    }

    void bootstrapped() {
        conditions.set(ConditionType.Bootstrapped, true, "DataLoaded", "");
    }

    void bootstrapping(String text) {
        conditions.set(ConditionType.Bootstrapped, false, "Bootstrapping", text);
    }

    Instant now() {
        return now;
    }

    /** Returns the status from before this reconciliation. */
    RedisClusterStatus before() {
        return before;
    }

    /** Reports that the reconciliation stopped early, and that the user must act. */
    void refused(String reason, String text) {
        stopReason = Optional.of(reason);
        degraded = true;
        conditions.set(ConditionType.Degraded, true, reason, text);
    }

    /** Reports that a resource which the cluster needs has another owner, and stops the reconciliation. */
    void nameTaken(HasMetadata taken, String remark) {
        refused("NameTaken", nameTakenText(taken) + remark);
    }

    String nameTakenText(HasMetadata taken) {
        return "the " + taken.getKind() + " " + name(taken)
                + " already exists and does not belong to this"
                + " cluster, so it was not changed: create the " + cluster.getKind() + " with another name";
    }

    /** Reports a problem that does not stop the reconciliation. The first problem is shown. */
    void degraded(String reason, String text) {
        if (!degraded) {
            conditions.set(ConditionType.Degraded, true, reason, text);
        }
        degraded = true;
    }

    /** Reports that the volumes hold a group of coordinators, which should have a leader soon after its pods have started. */
    void expectLeader() {
        hasExistingGroup = true;
    }

    void paused() {
        stopReason = Optional.of("Paused");
        conditions.set(ConditionType.Progressing, false, "Paused", "spec.paused is true: no changes are applied");
    }

    void unreachable(String text) {
        unreachable = Optional.of(text);
    }

    void scaling(ScalePlan scale) {
        if (scale.isInProgress()) {
            scalingTexts.add(scale.text());
        }
        scale.blocked()
                .ifPresent(blocked ->
                        conditions.set(ConditionType.ScalingBlocked, true, blocked.reason(), blocked.text()));
    }

    void updateBlocked(String reason, String text) {
        conditions.set(ConditionType.UpdateBlocked, true, reason, text);
    }

    void updateBlocked(RollPlan.Blocked blocked) {
        updateBlocked(blocked.reason().name(), blocked.text());
    }

    /** Appends a remark to the messages about the rolling update. */
    void appendToRollMessage(String text) {
        rollRemark += "; " + text;
        rollBlocked.ifPresent(blocked -> updateBlocked(blocked.reason().name(), blocked.text() + "; " + text));
    }

    /** Reports the pods that an update has yet to replace, whether or not it can proceed now. */
    void outdated(int redisPods, int coordinators) {
        outdatedRedisPods = redisPods;
        outdatedCoordinators = coordinators;
    }

    void rolling(RollPlan roll) {
        outdatedRedisPods = roll.outdated();
        roll.blocked().ifPresent(this::updateBlocked);
        rollBlocked = roll.blocked();
    }

    void steps(List<UpdateStep> now) {
        steps = List.copyOf(now);
    }

    void users(List<String> declared) {
        users = declared;
    }

    /** Returns the ACL users that the spec manages. */
    List<String> users() {
        return users;
    }

    /** Reports the last successful backup, and a problem if the newest Job cannot start, or else if the newest finished Job has failed. */
    void backups(Optional<CronJob> cronJob, List<Job> jobs, List<Pod> pods) {
        lastBackup = cronJob.map(CronJob::getStatus).map(status -> status.getLastSuccessfulTime());
        List<JobDiagnosis> newestFirst = jobs.stream()
                .filter(job -> job.getStatus() != null && job.getStatus().getStartTime() != null)
                .filter(StatusReport::isBackup)
                .sorted(Comparator.comparing((Job job) -> job.getStatus().getStartTime())
                        .reversed())
                .map(job -> new JobDiagnosis(job, pods))
                .toList();
        Optional<String> obstacle = newestFirst.stream().findFirst().flatMap(JobDiagnosis::obstacle);
        if (obstacle.isPresent()) {
            conditions.set(
                    ConditionType.BackupFailed,
                    true,
                    "CannotBegin",
                    obstacle.get()
                            + ". No other backup can start until this one finishes: fix the cause, then delete the Job "
                            + newestFirst.getFirst().name());
        } else {
            newestFirst.stream().filter(JobDiagnosis::hasEnded).findFirst().ifPresent(this::reportFailure);
        }
    }

    /** Returns whether a Job runs a backup. Users also create other Jobs from the CronJob, for example to restore. */
    private static boolean isBackup(Job job) {
        return job.getSpec().getTemplate().getSpec().getContainers().stream()
                .anyMatch(container -> container.getArgs().contains("backup"));
    }

    private void reportFailure(JobDiagnosis backup) {
        backup.failure()
                .ifPresent(cause -> conditions.set(
                        ConditionType.BackupFailed,
                        true,
                        "JobFailed",
                        "the backup " + backup.name() + ", started at "
                                + backup.job().getStatus().getStartTime() + ", has failed: " + cause
                                + " (kubectl logs job/" + backup.name() + ")"));
    }

    /** Sets the conditions that follow from the state at the end of the reconciliation. */
    void observed(Optional<CoordinatorsView> seen, PodOverview pods) {
        view = seen;
        String text = view.map(CoordinatorsView::text)
                .orElseGet(() -> unreachable.orElse("no coordinator pod has an IP address yet"));
        conditions.set(
                ConditionType.Ready,
                serves(),
                serves() ? (ResourceNames.of(cluster).hasNodes() ? "AllShardsServe" : "HasLeader") : notReadyReason(),
                text);
        if (serves() && cluster.clusterSpec().bootstrap() != null && !isBootstrapped()) {
            conditions.set(
                    ConditionType.Ready, false, "Bootstrapping", "the data of spec.bootstrap has not been loaded yet");
        }
        if (awaitsReplicas()) {
            conditions.set(
                    ConditionType.Ready, false, AWAITS_REPLICAS, "the replicas of the new group are not in sync yet");
        }
        pods.colocation().ifPresent(shared -> conditions.set(ConditionType.PodsColocated, true, "SharedNode", shared));
        if (cluster.clusterSpec().paused()) {
            return;
        }
        Optional<String> missing = pods.whyNotReady();
        String problem = missing.map(cause -> "; " + cause).orElse("");
        if (isScaling()) {
            conditions.set(ConditionType.Progressing, true, "Scaling", String.join("; ", scalingTexts) + problem);
        } else if (isRolling()) {
            conditions.set(ConditionType.Progressing, true, "RollingUpdate", rollingText() + problem);
        } else if (missing.isPresent() || (!serves() && stopReason.isEmpty())) {
            conditions.set(ConditionType.Progressing, true, "WaitingForPods", missing.orElse(text));
        }
        reportCoordinators(pods, text, problem);
        pods.stuckPod().ifPresent(cause -> degraded("PodCannotStart", cause));
        boolean disruptionExpected = isScaling() || (isRollingRedis() && rollBlocked.isEmpty());
        view.filter(snapshot -> !disruptionExpected)
                .flatMap(snapshot -> firstFinding(snapshot, pods))
                .ifPresent(finding -> degraded("ShardsNotWell", finding));
    }

    private void reportCoordinators(PodOverview pods, String text, String podProblem) {
        boolean formed = before.mapVersion() != null && before.mapVersion() > 0;
        boolean leaderOverdue = (formed || hasExistingGroup) && !pods.areCoordinatorsStarting();
        if (view.isEmpty() && (formed || leaderOverdue)) {
            degraded("CoordinatorsUnreachable", text + podProblem);
        } else if (leaderOverdue && view.flatMap(CoordinatorsView::leader).isEmpty()) {
            degraded(
                    "NoLeader",
                    "the coordinators have no leader, so no shard can fail over: a majority of them must run with their volumes"
                            + podProblem);
        }
    }

    /** Shared coordinators form a group from its first node, because they do not know its size. */
    private boolean awaitsReplicas() {
        RedisClusterSpec spec = cluster.clusterSpec();
        boolean isNew = before.shards().isEmpty()
                || before.conditions().stream().anyMatch(condition -> AWAITS_REPLICAS.equals(condition.getReason()));
        return spec.coordinators().shared() != null
                && isNew
                && view.filter(snapshot -> !snapshot.shards().isEmpty())
                        .filter(snapshot ->
                                snapshot.operations().stream().anyMatch(CoordinatorsView.Operation::isInProgress)
                                        || snapshot.nodesOf(name(cluster)).stream()
                                                        .filter(CoordinatorsView.Node::isHealthy)
                                                        .count()
                                                < spec.podsPerShard())
                        .isPresent();
    }

    private boolean serves() {
        return view.filter(CoordinatorsView::ready).isPresent();
    }

    private boolean isScaling() {
        return !scalingTexts.isEmpty();
    }

    private boolean isRollingRedis() {
        return outdatedRedisPods > 0 || !steps.isEmpty();
    }

    private boolean isRolling() {
        return isRollingRedis() || outdatedCoordinators > 0;
    }

    private String rollingText() {
        return (outdatedRedisPods + outdatedCoordinators) + " pods are still to be replaced"
                + (outdatedCoordinators > 0 ? ", " + outdatedCoordinators + " of them among the coordinators" : "")
                + rollRemark;
    }

    private String notReadyReason() {
        return stopReason.orElseGet(() -> view.isEmpty()
                ? "CoordinatorsUnreachable"
                : ResourceNames.of(cluster).hasNodes() ? "ShardsNotServing" : "NoLeader");
    }

    /** Returns the most urgent finding of the first shard that has one. Ignores a replica that is missing while its pod restarts. */
    private static Optional<String> firstFinding(CoordinatorsView snapshot, PodOverview pods) {
        return snapshot.shards().stream()
                .filter(shard -> !shard.findings().isEmpty())
                .filter(shard -> !shard.findings().stream().allMatch(ShardFinding::sparesPrimary)
                        || snapshot.nodesOf(shard.id()).stream().noneMatch(node -> pods.isRestarting(node.agent())))
                .map(shard ->
                        "shard " + shard.id() + ": " + shard.findings().get(0).message())
                .findFirst();
    }

    boolean isInProgress() {
        return conditions.isTrue(ConditionType.Progressing) || !conditions.isTrue(ConditionType.Ready);
    }

    RedisClusterStatus toStatus() {
        ResourceNames names = ResourceNames.of(cluster);
        String selector = names.selector(ResourceNames.REDIS).entrySet().stream()
                .map(Map.Entry::toString)
                .collect(Collectors.joining(","));
        return new RedisClusterStatus(
                cluster.getMetadata().getGeneration(),
                view.map(this::scale).orElse(before.replicas()),
                selector,
                view.map(CoordinatorsView::version).orElse(before.mapVersion()),
                view.flatMap(CoordinatorsView::leader).orElse(null),
                shards(),
                steps,
                view.flatMap(StatusReport::running).orElse(null),
                users,
                lastBackup.orElse(null),
                conditions.toList());
    }

    /** Returns what the scale subresource counts: the shards of a cluster, or the replicas of a group. */
    private int scale(CoordinatorsView snapshot) {
        return cluster.masterName()
                .map(name -> Math.max(0, snapshot.nodesOf(name).size() - 1))
                .orElse(snapshot.shards().size());
    }

    /**
     * Returns the shard summaries. Keeps the previous ones if the coordinators have lost their slot map: a status
     * without shards means that the cluster was never formed, and that its pods have no data to lose.
     */
    private List<ShardSummary> shards() {
        return view.map(StatusReport::summaries).filter(seen -> !seen.isEmpty()).orElse(before.shards());
    }

    private static List<ShardSummary> summaries(CoordinatorsView snapshot) {
        return snapshot.shards().stream()
                .map(shard -> new ShardSummary(
                        shard.id(),
                        shard.state(),
                        snapshot.nodesOf(shard.id()).stream()
                                .filter(CoordinatorsView.Node::primary)
                                .map(CoordinatorsView.Node::agent)
                                .findFirst()
                                .orElse(null),
                        shard.slots()))
                .toList();
    }

    private static Optional<OperationSummary> running(CoordinatorsView snapshot) {
        return snapshot.operations().stream()
                .filter(CoordinatorsView.Operation::isInProgress)
                .findFirst()
                .map(operation -> new OperationSummary(
                        operation.id(),
                        operation.kind(),
                        operation.state(),
                        operation.progress().slotsDone() + " of "
                                + operation.progress().slots() + " slots",
                        operation.text()));
    }
}
