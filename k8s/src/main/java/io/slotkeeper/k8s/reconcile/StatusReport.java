package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterStatus;
import io.slotkeeper.k8s.api.RedisClusterStatus.OperationSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.ShardSummary;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.reconcile.Conditions.ConditionType;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan;
import io.slotkeeper.k8s.scale.ScalePlan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Collects the results of one reconciliation and builds the cluster's status from them. Not thread-safe. */
final class StatusReport {
    private final RedisCluster cluster;
    private final RedisClusterStatus before;
    private final Conditions conditions;
    private final Instant now;
    private Optional<CoordinatorsView> view = Optional.empty();
    private List<UpdateStep> steps;
    private List<String> users;
    private Optional<String> lastBackup = Optional.empty();
    private Optional<String> stopReason = Optional.empty();
    private Optional<String> unreachable = Optional.empty();
    private boolean rolling;
    private Optional<RollPlan.Blocked> rollBlocked = Optional.empty();
    private String rollingText = "";
    private boolean scaling;
    private String scalingText = "";

    StatusReport(RedisCluster cluster, Instant now) {
        this.cluster = cluster;
        this.now = now;
        this.before = Objects.requireNonNullElseGet(cluster.getStatus(), RedisClusterStatus::empty);
        this.steps = before.update();
        this.users = before.users();
        this.conditions = new Conditions(
                before.conditions(),
                Objects.requireNonNullElse(cluster.getMetadata().getGeneration(), 0L),
                now);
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
        conditions.set(ConditionType.Degraded, true, reason, text);
    }

    void paused() {
        stopReason = Optional.of("Paused");
        conditions.set(ConditionType.Progressing, false, "Paused", "spec.paused is true: no changes are applied");
    }

    void unreachable(String text) {
        unreachable = Optional.of(text);
    }

    void scaling(ScalePlan scale) {
        scaling = scale.isInProgress();
        scale.blocked()
                .ifPresent(blocked ->
                        conditions.set(ConditionType.ScalingBlocked, true, blocked.reason(), blocked.text()));
        scalingText = scale.text();
    }

    void updateBlocked(String reason, String text) {
        conditions.set(ConditionType.UpdateBlocked, true, reason, text);
    }

    /** Appends a remark to the messages about the rolling update. */
    void appendToRollMessage(String text) {
        rollingText += "; " + text;
        rollBlocked.ifPresent(blocked -> updateBlocked(blocked.reason().name(), blocked.text() + "; " + text));
    }

    void rolling(RollPlan roll) {
        rolling = roll.outdated() > 0 || !roll.steps().isEmpty();
        roll.blocked().ifPresent(blocked -> updateBlocked(blocked.reason().name(), blocked.text()));
        rollBlocked = roll.blocked();
        rollingText = roll.outdated() + " pods are still to be replaced";
    }

    void steps(List<UpdateStep> now) {
        steps = List.copyOf(now);
    }

    void users(List<String> declared) {
        users = declared;
    }

    void backups(BackupStatus backups) {
        lastBackup = backups.lastSuccessfulTime();
        backups.problem()
                .ifPresent(
                        problem -> conditions.set(ConditionType.BackupFailed, true, problem.reason(), problem.text()));
    }

    /** Sets the conditions that follow from the state at the end of the reconciliation. */
    void observed(
            Optional<CoordinatorsView> seen,
            List<StatefulSet> sets,
            List<Pod> pods,
            Function<StatefulSet, Optional<String>> podCreationFailure) {
        view = seen;
        Optional<String> missing = sets.stream()
                .flatMap(set -> PodDiagnosis.of(set, pods, podCreationFailure).stream())
                .findFirst();
        String text = view.map(CoordinatorsView::text)
                .orElseGet(() -> unreachable.orElse("no coordinator pod has an IP address yet"));
        boolean serves = view.filter(CoordinatorsView::ready).isPresent();
        conditions.set(ConditionType.Ready, serves, serves ? "AllShardsServe" : notReadyReason(), text);
        String problem = missing.map(cause -> "; " + cause).orElse("");
        if (scaling) {
            conditions.set(ConditionType.Progressing, true, "Scaling", scalingText + problem);
        } else if (rolling) {
            conditions.set(ConditionType.Progressing, true, "RollingUpdate", rollingText + problem);
        }
        if (stopReason.isPresent()) {
            return;
        }
        if (!rolling && !scaling && (missing.isPresent() || !serves)) {
            conditions.set(ConditionType.Progressing, true, "WaitingForPods", missing.orElse(text));
        }
        boolean formed = before.mapVersion() != null && before.mapVersion() > 0;
        if (view.isEmpty() && formed) {
            conditions.set(ConditionType.Degraded, true, "CoordinatorsUnreachable", text);
        }
        boolean disruptionExpected = scaling || (rolling && rollBlocked.isEmpty());
        view.flatMap(StatusReport::firstFinding)
                .filter(finding -> !disruptionExpected)
                .ifPresent(finding -> conditions.set(ConditionType.Degraded, true, "ShardsNotWell", finding));
    }

    private String notReadyReason() {
        return stopReason.orElseGet(() -> view.isEmpty() ? "CoordinatorsUnreachable" : "ShardsNotServing");
    }

    private static Optional<String> firstFinding(CoordinatorsView snapshot) {
        return snapshot.shards().stream()
                .filter(shard -> !shard.findings().isEmpty())
                .map(shard ->
                        "shard " + shard.id() + ": " + shard.findings().get(0).message())
                .findFirst();
    }

    boolean isInProgress() {
        return rolling || scaling || view.filter(CoordinatorsView::ready).isEmpty();
    }

    RedisClusterStatus toStatus() {
        ResourceNames names = ResourceNames.of(cluster);
        String selector = names.selector(ResourceNames.REDIS).entrySet().stream()
                .map(Map.Entry::toString)
                .collect(Collectors.joining(","));
        return new RedisClusterStatus(
                cluster.getMetadata().getGeneration(),
                view.map(snapshot -> snapshot.shards().size()).orElse(before.replicas()),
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
