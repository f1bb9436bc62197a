package io.slotkeeper.k8s.scale;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans one step at a time towards {@code coordinators.count}. Coordinators are identified by their pod's ordinal. The
 * first matching rule applies:
 *
 * <pre>
 * 1  A former voter that has exited loses its volume, because it cannot start with that volume again.
 * 2  A coordinator with an ordinal below the count is added once it is waiting for that.
 * 3  A voter with a surplus ordinal is removed, if all that remain are ready. One that is not ready
 *    goes first, so that the quorum holds in between.
 * </pre>
 *
 * <p>Every decision follows from the current state, so a change resumes after a restart of the Kubernetes operator and
 * can be reverted at any time. The planner performs no I/O.
 *
 * @param count the number of coordinators in the spec
 * @param voters the voters, as the leader reports them
 * @param waiting the coordinators that are running and do not vote
 * @param formerVoters the coordinators whose volume has been that of a voter
 * @param ready the coordinators whose pod is ready
 * @param exited the coordinators whose pod is gone, or whose container has exited at least once
 */
public record GroupPlanner(
        int count,
        Set<Integer> voters,
        Set<Integer> waiting,
        Set<Integer> formerVoters,
        Set<Integer> ready,
        Set<Integer> exited) {

    /** What to do with one coordinator. */
    public enum Action {
        /** Delete its volume claim and its pod. */
        DISCARD_VOLUME,
        /** Make it a voter. */
        ADD,
        /** Remove it from the voters. */
        REMOVE,
        /** Wait until it has started, or has joined the group. */
        AWAIT
    }

    /** The next step. */
    public record Step(Action action, int ordinal) {}

    /** Returns the next step, or empty if the group matches the spec. */
    public Optional<Step> plan() {
        return discard().or(this::add).or(this::remove);
    }

    private Optional<Step> discard() {
        return formerVoters.stream()
                .filter(each -> !voters.contains(each) && !waiting.contains(each) && exited.contains(each))
                .min(Comparator.naturalOrder())
                .map(each -> new Step(Action.DISCARD_VOLUME, each));
    }

    /** A former voter that still responds is either about to exit, or is replacing its lost disk by itself. */
    private Optional<Step> add() {
        return desired()
                .filter(each -> !voters.contains(each))
                .findFirst()
                .map(each -> new Step(
                        waiting.contains(each) && !formerVoters.contains(each) ? Action.ADD : Action.AWAIT, each));
    }

    private Optional<Step> remove() {
        Comparator<Integer> unreadyThenHighest =
                Comparator.<Integer, Boolean>comparing(ready::contains).thenComparing(Comparator.reverseOrder());
        return voters.stream()
                .filter(each -> each >= count)
                .min(unreadyThenHighest)
                .map(surplus -> desired()
                        .filter(each -> !ready.contains(each))
                        .findFirst()
                        .map(each -> new Step(Action.AWAIT, each))
                        .orElseGet(() -> new Step(Action.REMOVE, surplus)));
    }

    private Stream<Integer> desired() {
        return IntStream.range(0, count).boxed();
    }
}
