package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.api.UpdateSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.roll.RollPlan.Action;
import io.slotkeeper.k8s.roll.RollPlan.Blocked;
import io.slotkeeper.k8s.roll.RollPlan.Reason;
import io.slotkeeper.k8s.roll.RollPlan.ReplacePod;
import io.slotkeeper.k8s.roll.RollPlan.SwitchOver;
import io.slotkeeper.k8s.roll.RollPlanner.ShardPods.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans the replacement of outdated pods, with at most one running pod per shard at a time. The rules are:
 *
 * <pre>
 * 0  Outdated pods that cannot start are all replaced immediately, even outside the maintenance
 *    windows, because they serve no clients.
 * 1  If a replaced pod is not back in sync within the step timeout, the update stops.
 * 2  A shard with an unavailable pod is skipped. The exception is an unavailable pod that is itself
 *    outdated while its primary is serving: it is replaced, because it might never become ready.
 * 3  A shard is updated only if all its pods are ready and the coordinators report no finding for it.
 * 4  The outdated replicas of the shard are replaced first, one at a time.
 * 5  Then the primary is switched over to a replica.
 * 6  Then the old primary, which has become a replica, is replaced.
 * </pre>
 *
 * <p>An update that makes no progress is reported as blocked, unless a replaced pod is still within its timeout. Every
 * decision follows from the current state, so an update resumes after a restart of the Kubernetes operator. The planner
 * performs no I/O.
 */
public final class RollPlanner {
    private final UpdateSpec policy;
    private final boolean windowOpen;
    private final Optional<CoordinatorsView> view;
    private final boolean formed;
    private final Instant now;
    private final List<Action> actions = new ArrayList<>();
    private Optional<Blocked> blocked = Optional.empty();

    /**
     * Creates a planner for one reconciliation.
     *
     * @param windowOpen whether a maintenance window is open
     * @param view the coordinators' view; empty if no coordinator answers
     * @param formed whether the cluster has ever had a slot map
     */
    public RollPlanner(
            UpdateSpec policy, boolean windowOpen, Optional<CoordinatorsView> view, boolean formed, Instant now) {
        this.policy = policy;
        this.windowOpen = windowOpen;
        this.view = view.filter(snapshot -> snapshot.leader().isPresent());
        this.formed = formed;
        this.now = now;
    }

    /** Returns the next actions. {@code steps} are those that the previous reconciliation recorded. Call only once. */
    public RollPlan plan(List<ShardPods> sets, List<UpdateStep> steps) {
        List<UpdateStep> openSteps = steps.stream()
                .filter(step -> isStillNeeded(step, sets) && !isFinished(step, sets))
                .toList();
        int outdated = countOutdated(sets);
        if (outdated > 0 || openSteps.stream().anyMatch(this::hasTimedOut)) {
            decide(sets, openSteps);
        }
        return new RollPlan(actions, openSteps, blocked, outdated);
    }

    /** Returns the number of pods that do not have their StatefulSet's template. */
    public static int countOutdated(List<ShardPods> sets) {
        return (int) sets.stream()
                .flatMap(set -> set.pods().stream().filter(set::isOutdated))
                .count();
    }

    /** Returns the pods that rule 0 replaces. While there are any, a plan contains no other action. */
    public static List<Pod> stuckPods(List<ShardPods> sets, List<UpdateStep> steps) {
        return sets.stream()
                .flatMap(set -> set.pods().stream().filter(set::isOutdated))
                .filter(pod -> pod.stuck() && !pod.terminating() && !isAlreadyDeleted(pod, steps))
                .toList();
    }

    private void decide(List<ShardPods> sets, List<UpdateStep> openSteps) {
        stuckPods(sets, openSteps).forEach(this::replace);
        if (!actions.isEmpty()) {
            return;
        }
        if (view.isEmpty()) {
            block(
                    Reason.CoordinatorsUnreachable,
                    "the coordinators are unreachable or have no leader: pods are replaced only when a leader answers");
            return;
        }
        if (formed && view.get().shards().isEmpty()) {
            block(
                    Reason.ShardNotSafe,
                    "the coordinators have lost the slot map, so it is"
                            + " unknown which pods are primaries: see slotkeeper status");
            return;
        }
        Set<String> busy = new TreeSet<>();
        sets.stream()
                .filter(set -> !set.isFullyReady() || openSteps.stream().anyMatch(step -> belongsTo(step.pod(), set)))
                .forEach(set -> busy.add(set.name()));
        sets.stream()
                .filter(set -> busy.contains(set.name()) && set.hasOutdated())
                .forEach(set -> replaceUnreadyReplica(set, openSteps));
        if (!actions.isEmpty()) {
            return;
        }
        Optional<UpdateStep> timedOut =
                openSteps.stream().filter(this::hasTimedOut).findFirst();
        if (timedOut.isPresent()) {
            blocked = Optional.empty();
            block(
                    Reason.StepTimedOut,
                    timedOut.get().pod() + " was replaced at " + timedOut.get().since()
                            + " and is not back in sync after "
                            + policy.stepTimeoutSeconds()
                            + " s: check the pod with kubectl describe pod and kubectl"
                            + " logs; the rolling update continues when it is in sync");
            return;
        }
        if (!windowOpen) {
            block(
                    Reason.OutsideMaintenanceWindow,
                    "pods are replaced only during spec.maintenanceWindows, and no window is open");
            return;
        }
        for (ShardPods set : sets) {
            boolean free = set.hasOutdated() && !busy.contains(set.name());
            if (free && busy.size() < policy.maxShards() && advance(set)) {
                busy.add(set.name());
            }
        }
        if (!actions.isEmpty() || !openSteps.isEmpty()) {
            blocked = Optional.empty();
        } else {
            sets.stream().filter(set -> !set.isFullyReady()).findFirst().ifPresent(this::blockOnUnreadyPod);
        }
    }

    private void blockOnUnreadyPod(ShardPods set) {
        block(
                Reason.ShardNotSafe,
                set.name() + " has a pod that is missing, not ready or not in sync: see kubectl describe pod");
    }

    /** Applies rule 2. */
    private void replaceUnreadyReplica(ShardPods set, List<UpdateStep> openSteps) {
        boolean replacementInProgress = set.pods().size() < set.replicas()
                || set.pods().stream()
                        .anyMatch(pod -> pod.terminating() || isStarting(set, pod) || isAlreadyDeleted(pod, openSteps));
        if (replacementInProgress) {
            return;
        }
        set.pods().stream()
                .filter(pod -> set.isOutdated(pod) && !pod.ready() && !isPrimary(pod))
                .findFirst()
                .ifPresentOrElse(
                        pod -> safety().reasonToKeep(pod)
                                .ifPresentOrElse(reason -> block(Reason.ShardNotSafe, reason), () -> replace(pod)),
                        () -> blockOnUnreadyPod(set));
    }

    private static boolean isStarting(ShardPods set, Pod pod) {
        return !set.isOutdated(pod) && !pod.ready();
    }

    /** Returns whether the pod has been deleted although the cache still shows it. */
    private static boolean isAlreadyDeleted(Pod pod, List<UpdateStep> openSteps) {
        return openSteps.stream().anyMatch(step -> step.uid().equals(pod.uid()));
    }

    /** Applies rules 3 to 6. Returns whether an action was planned. */
    private boolean advance(ShardPods set) {
        Optional<String> unsafe = safety().unsafeReason(set);
        if (unsafe.isPresent()) {
            block(Reason.ShardNotSafe, unsafe.get());
            return false;
        }
        Optional<Pod> replica = set.pods().stream()
                .filter(set::isOutdated)
                .filter(pod -> !isPrimary(pod))
                .findFirst();
        if (replica.isPresent()) {
            replace(replica.get());
            return true;
        }
        Pod primary = set.pods().stream().filter(set::isOutdated).findFirst().orElseThrow();
        String shard = node(primary).flatMap(CoordinatorsView.Node::shard).orElseThrow();
        if (view.orElseThrow().nodesOf(shard).size() > 1) {
            actions.add(new SwitchOver(shard));
            return true;
        }
        if (policy.allowDowntime()) {
            replace(primary);
            return true;
        }
        block(
                Reason.NoReplica,
                primary.name() + " is the only node of shard " + shard
                        + ": set update.allowDowntime to restart it anyway, or add a replica");
        return false;
    }

    private ShardSafety safety() {
        return new ShardSafety(view.orElseThrow());
    }

    private void replace(Pod pod) {
        actions.add(new ReplacePod(pod.name(), pod.uid()));
    }

    private void block(Reason reason, String text) {
        if (blocked.isEmpty()) {
            blocked = Optional.of(new Blocked(reason, text));
        }
    }

    private boolean isPrimary(Pod pod) {
        return node(pod).filter(CoordinatorsView.Node::primary).isPresent();
    }

    private Optional<CoordinatorsView.Node> node(Pod pod) {
        return view.flatMap(snapshot -> snapshot.node(pod.name()));
    }

    /** Returns whether the pod of a step will be recreated. It will not if the cluster has been scaled down since. */
    private static boolean isStillNeeded(UpdateStep step, List<ShardPods> sets) {
        return sets.stream()
                .anyMatch(set -> IntStream.range(0, set.replicas())
                        .anyMatch(ordinal -> step.pod().equals(set.name() + "-" + ordinal)));
    }

    /**
     * Returns whether the replacement pod is ready, and the coordinators report its node as in sync or as a usable
     * spare.
     */
    private boolean isFinished(UpdateStep step, List<ShardPods> sets) {
        return sets.stream()
                .flatMap(set -> set.pods().stream())
                .filter(pod -> pod.name().equals(step.pod()))
                .anyMatch(pod -> !pod.uid().equals(step.uid())
                        && pod.ready()
                        && !pod.terminating()
                        && node(pod)
                                .filter(node -> node.shard().isEmpty() ? node.up() : node.isHealthy())
                                .isPresent());
    }

    private boolean hasTimedOut(UpdateStep step) {
        return Instant.parse(step.since())
                .plus(Duration.ofSeconds(policy.stepTimeoutSeconds()))
                .isBefore(now);
    }

    private static boolean belongsTo(String pod, ShardPods set) {
        int dash = pod.lastIndexOf('-');
        return dash > 0 && pod.substring(0, dash).equals(set.name());
    }

    /** Decides from the coordinators' view whether a running pod can be replaced without risking data. Performs no I/O. */
    private record ShardSafety(CoordinatorsView view) {
        /** Returns why no pod of this StatefulSet may be replaced, or empty if the shards of its pods are healthy. */
        Optional<String> unsafeReason(ShardPods set) {
            List<Node> nodes = set.pods().stream()
                    .flatMap(pod -> view.node(pod.name()).stream())
                    .toList();
            return Stream.concat(
                            nodes.stream().flatMap(node -> keysInNoShard(node).stream()),
                            nodes.stream().flatMap(this::shardOf).distinct().flatMap(this::problems))
                    .findFirst();
        }

        private Stream<String> problems(Shard shard) {
            if (!shard.isActive()) {
                return Stream.of("shard " + shard.id() + " is " + shard.state());
            }
            return Stream.concat(
                    shard.findings().stream().map(finding -> "shard " + shard.id() + ": " + finding.message()),
                    view.nodesOf(shard.id()).stream()
                            .filter(node -> !node.isHealthy())
                            .map(node -> node.agent() + " of shard " + shard.id() + " is down or not in sync"));
        }

        /**
         * Returns why an unready pod that is not a primary must be kept, or empty if it holds no data that other nodes
         * lack.
         */
        Optional<String> reasonToKeep(Pod pod) {
            return view.node(pod.name())
                    .flatMap(node -> keysInNoShard(node)
                            .or(() -> shardOf(node)
                                    .filter(shard -> !view.hasHealthyPrimary(shard.id()))
                                    .findFirst()
                                    .map(shard -> onlyCopyMessage(shard, pod))));
        }

        private static String onlyCopyMessage(Shard shard, Pod pod) {
            return "the primary of shard " + shard.id() + " may be unavailable or missing data, so " + pod.name()
                    + " may hold the only copy: check slotkeeper status, and delete the"
                    + " pod if the data also exists on another node or on the pod's volume";
        }

        /**
         * Reports a node that holds keys but is in no shard. This happens, for example, after the coordinators were
         * restored from a backup that is older than the node's shard.
         */
        private static Optional<String> keysInNoShard(Node node) {
            return node.shard().isEmpty() && node.keys() > 0
                    ? Optional.of(node.agent() + " holds keys and is in no shard: check slotkeeper"
                            + " status, and delete the pod if the keys are not needed")
                    : Optional.empty();
        }

        private Stream<Shard> shardOf(Node node) {
            return view.shards().stream().filter(shard -> node.shard().equals(Optional.of(shard.id())));
        }
    }

    /**
     * The pods of one Redis StatefulSet, as the rolling update sees them.
     *
     * @param name the name of the StatefulSet
     * @param replicas the desired number of pods
     * @param desiredDigest the template hash that the spec yields
     * @param pods the existing pods
     */
    public record ShardPods(String name, int replicas, String desiredDigest, List<Pod> pods) {
        public ShardPods {
            pods = List.copyOf(pods);
        }

        /**
         * A Redis pod.
         *
         * @param name the name of the pod, which is also the name of its agent
         * @param uid the UID, which distinguishes pods that have the same name
         * @param digest the hash of the template from which the pod was created
         * @param ready whether the pod is ready: its server is a serving primary or a replica that is in sync
         * @param stuck whether the pod cannot run until its cause is fixed, or is not ready in a cluster that was never
         *     formed
         * @param terminating whether the pod is terminating
         */
        public record Pod(String name, String uid, String digest, boolean ready, boolean stuck, boolean terminating) {}

        /** Returns whether a pod was created from a different template than the spec yields. */
        boolean isOutdated(Pod pod) {
            return !pod.digest().equals(desiredDigest);
        }

        /** Returns whether any pod must be replaced. */
        public boolean hasOutdated() {
            return pods.stream().anyMatch(this::isOutdated);
        }

        /** Returns whether all pods exist and are ready. */
        public boolean isFullyReady() {
            return pods.size() == replicas && pods.stream().allMatch(pod -> pod.ready() && !pod.terminating());
        }
    }
}
