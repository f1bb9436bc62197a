package io.slotkeeper.blackbox.plan;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Derives each round from the seed and the round's number alone, so that any round can run by itself.
 *
 * <p>The first {@link #PAIRS} rounds are the matrix: every ordered pair of (target, class of fault). Groups and clusters
 * alternate like the squares of a chessboard, and the next seed swaps them. All later rounds are storms.
 *
 * @param cluster overrides the alternation
 * @param ownPids overrides the seed, which gives the agents their own PID namespaces in a third of the rounds
 */
public record Generator(long seed, Optional<Boolean> cluster, Optional<Boolean> ownPids) {
    private record Cell(Target target, FaultClass faultClass) {}

    private static final List<Cell> CELLS = Stream.of(Target.values())
            .flatMap(target -> Stream.of(FaultClass.values()).map(faultClass -> new Cell(target, faultClass)))
            .toList();

    public static final int PAIRS = CELLS.size() * CELLS.size();

    /** At once, before a lease expires, during the failover, and after it. */
    private static final List<Integer> DELAYS = List.of(0, 300, 1_300, 4_000);

    /** Rounds are numbered from 1. */
    public Round round(int number) {
        SplittableRandom random = new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
        boolean own = ownPids.orElse(random.nextInt(3) == 0);
        return number <= PAIRS ? pair(number, own, random) : storm(number, own, random);
    }

    private Round pair(int number, boolean own, SplittableRandom random) {
        int row = (number - 1) / CELLS.size();
        int column = (number - 1) % CELLS.size();
        Layout layout = new Layout(cluster.orElse((seed + row + column) % 2 == 0), 1, own);
        return new Round(number, layout, Optional.empty(), injections(0, CELLS.get(row), CELLS.get(column), random));
    }

    private Round storm(int number, boolean own, SplittableRandom random) {
        boolean clustered = cluster.orElse((seed + number) % 2 == 0);
        List<Step> steps = clustered
                ? List.of(Step.MOVE, Step.MOVE, Step.SWITCHOVER, Step.BACKUP)
                : List.of(Step.SWITCHOVER, Step.SWITCHOVER, Step.BACKUP);
        Step step = oneOf(steps, random);
        return new Round(
                number,
                new Layout(clustered, clustered ? 2 : 1, own),
                Optional.of(step),
                injections(random.nextInt(step.typicalMillis()), oneOf(CELLS, random), oneOf(CELLS, random), random));
    }

    private static List<Injection> injections(long delay, Cell firstCell, Cell secondCell, SplittableRandom random) {
        Injection first = injection(delay, firstCell, random);
        Injection second;
        do {
            second = injection(oneOf(DELAYS, random), secondCell, random);
        } while (erasesRaftLog(first) && erasesRaftLog(second));
        return List.of(first, second);
    }

    /** Raft does not survive the loss of two logs out of three. */
    private static boolean erasesRaftLog(Injection injection) {
        return injection.fault() == Fault.LOSE_DISK && injection.target().part() == Part.COORDINATOR;
    }

    private static Injection injection(long delay, Cell cell, SplittableRandom random) {
        Target target = cell.target();
        Fault fault = oneOf(Fault.of(cell.faultClass(), target.part()), random);
        return new Injection(delay, target, fault, random.nextInt(Integer.MAX_VALUE));
    }

    private static <T> T oneOf(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
