package io.slotkeeper.k8s.roll;

import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.api.UpdateSpec;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.roll.Roll.Action;
import io.slotkeeper.k8s.roll.Roll.Blocked;
import io.slotkeeper.k8s.roll.Roll.Reason;
import io.slotkeeper.k8s.roll.Roll.ReplacePod;
import io.slotkeeper.k8s.roll.Roll.SwitchOver;
import io.slotkeeper.k8s.roll.ShardPods.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Replaces outdated pods, and never more than one of a shard that runs:
 *
 * <pre>
 * 0 outdated pods that cannot start are replaced at once, all of them, at any time: they serve nobody
 * 1 a replaced pod that is not back in time stops everything
 * 2 a shard with a pod that is away is left alone, unless that pod itself is outdated and its primary serves:
 *   then it is replaced, since waiting for a pod that cannot start would last for ever
 * 3 a shard is touched only when its pods are ready and the coordinators call it safe
 * 4 its outdated replicas are replaced first, one after the other
 * 5 then its primary hands over to a replica
 * 6 then the old primary, a replica now, is replaced
 * </pre>
 *
 * A roll that stands is blocked, with the reason, unless a replaced pod still has time to come back.
 * Everything is decided from what is there, so it goes on after the operator was away. Pure.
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
     * For one look.
     *
     * @param windowOpen whether changes may be made at this time
     * @param view absent when no coordinator answers
     * @param formed whether the cluster was ever seen with a slot map
     */
    public RollPlanner(
            UpdateSpec policy, boolean windowOpen, Optional<CoordinatorsView> view, boolean formed, Instant now) {
        this.policy = policy;
        this.windowOpen = windowOpen;
        this.view = view.filter(known -> known.leader().isPresent());
        this.formed = formed;
        this.now = now;
    }

    /** What to do next; {@code steps} are those of the last look. Call once. */
    public Roll plan(List<ShardPods> sets, List<UpdateStep> steps) {
        List<UpdateStep> open = steps.stream()
                .filter(step -> isWanted(step, sets) && !isFinished(step, sets))
                .toList();
        int outdated = (int) sets.stream()
                .flatMap(set -> set.pods().stream().filter(set::isOutdated))
                .count();
        if (outdated > 0 || open.stream().anyMatch(this::isLate)) {
            decide(sets, open);
        }
        return new Roll(actions, open, blocked, outdated);
    }

    /** The pods of rule 0. While there are some, a plan does nothing else. */
    public static List<Pod> stuck(List<ShardPods> sets, List<UpdateStep> steps) {
        return sets.stream()
                .flatMap(set -> set.pods().stream().filter(set::isOutdated))
                .filter(pod -> pod.stuck() && !pod.ending() && !isLeaving(pod, steps))
                .toList();
    }

    private void decide(List<ShardPods> sets, List<UpdateStep> open) {
        stuck(sets, open).forEach(this::replace);
        if (!actions.isEmpty()) {
            return;
        }
        if (view.isEmpty()) {
            block(
                    Reason.CoordinatorsUnreachable,
                    "no leading coordinator answers: pods are replaced only when one does");
            return;
        }
        if (formed && view.get().shards().isEmpty()) {
            block(
                    Reason.ShardNotSafe,
                    "the coordinators have lost the slot map, and nobody knows which pods are primaries: see slotkeeper"
                            + " status");
            return;
        }
        Set<String> busy = new TreeSet<>();
        sets.stream()
                .filter(set -> !set.isSettled() || open.stream().anyMatch(step -> belongs(step.pod(), set)))
                .forEach(set -> busy.add(set.name()));
        sets.stream()
                .filter(set -> busy.contains(set.name()) && set.hasOutdated())
                .forEach(set -> replaceWhatCannotStart(set, open));
        if (!actions.isEmpty()) {
            return;
        }
        Optional<UpdateStep> late = open.stream().filter(this::isLate).findFirst();
        if (late.isPresent()) {
            blocked = Optional.empty();
            block(
                    Reason.StepTimedOut,
                    late.get().pod() + " was replaced at " + late.get().since() + " and is not back in sync after "
                            + policy.stepTimeoutSeconds()
                            + " s: see kubectl describe pod and its logs; the roll goes on when it is back");
            return;
        }
        if (!windowOpen) {
            block(Reason.OutsideMaintenanceWindow, "pods are replaced only in the maintenance windows of the spec");
            return;
        }
        for (ShardPods set : sets) {
            boolean free = set.hasOutdated() && !busy.contains(set.name());
            if (free && busy.size() < policy.maxShards() && advance(set)) {
                busy.add(set.name());
            }
        }
        if (!actions.isEmpty() || !open.isEmpty()) {
            blocked = Optional.empty();
        } else {
            sets.stream().filter(set -> !set.isSettled()).findFirst().ifPresent(this::waitFor);
        }
    }

    private void waitFor(ShardPods set) {
        block(
                Reason.ShardNotSafe,
                set.name() + " has a pod that is missing, not ready or not in sync: see kubectl describe pod");
    }

    /** Rule 2. */
    private void replaceWhatCannotStart(ShardPods set, List<UpdateStep> open) {
        boolean oneIsOnItsWay = set.pods().size() < set.replicas()
                || set.pods().stream().anyMatch(pod -> pod.ending() || isStarting(set, pod) || isLeaving(pod, open));
        if (oneIsOnItsWay) {
            return;
        }
        set.pods().stream()
                .filter(pod -> set.isOutdated(pod) && !pod.ready() && !isPrimary(pod))
                .findFirst()
                .ifPresentOrElse(
                        pod -> safety().whyNeeded(pod)
                                .ifPresentOrElse(why -> block(Reason.ShardNotSafe, why), () -> replace(pod)),
                        () -> waitFor(set));
    }

    private static boolean isStarting(ShardPods set, Pod pod) {
        return !set.isOutdated(pod) && !pod.ready();
    }

    /** It was deleted, and the view of the API server is a moment old. */
    private static boolean isLeaving(Pod pod, List<UpdateStep> open) {
        return open.stream().anyMatch(step -> step.uid().equals(pod.uid()));
    }

    /** Rules 3 to 6; whether something is done. */
    private boolean advance(ShardPods set) {
        Optional<String> unsafe = safety().whyUnsafe(set);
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
                        + ": set update.allowDowntime to restart it, or replicasPerShard to 1 at least");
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
        return view.flatMap(known -> known.node(pod.name()));
    }

    /** Not when the cluster has been made smaller since: then no pod takes its place. */
    private static boolean isWanted(UpdateStep step, List<ShardPods> sets) {
        return sets.stream().anyMatch(set -> IntStream.range(0, set.replicas())
                .anyMatch(ordinal -> step.pod().equals(set.name() + "-" + ordinal)));
    }

    /** The pod that took its place is ready, and for the coordinators in sync, or a spare that can be used. */
    private boolean isFinished(UpdateStep step, List<ShardPods> sets) {
        return sets.stream()
                .flatMap(set -> set.pods().stream())
                .filter(pod -> pod.name().equals(step.pod()))
                .anyMatch(pod -> !pod.uid().equals(step.uid())
                        && pod.ready()
                        && !pod.ending()
                        && node(pod)
                                .filter(node -> node.shard().isEmpty() ? node.up() : node.well())
                                .isPresent());
    }

    private boolean isLate(UpdateStep step) {
        return Instant.parse(step.since())
                .plus(Duration.ofSeconds(policy.stepTimeoutSeconds()))
                .isBefore(now);
    }

    private static boolean belongs(String pod, ShardPods set) {
        int dash = pod.lastIndexOf('-');
        return dash > 0 && pod.substring(0, dash).equals(set.name());
    }
}
