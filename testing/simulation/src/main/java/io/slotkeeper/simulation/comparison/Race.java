package io.slotkeeper.simulation.comparison;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An order in which messages may come. Each number has a bit for each node.
 *
 * @param primaryFirst the replicas that hear a demoted primary before its successor
 * @param late those that connect after the others, and miss the full copy that these begin
 */
record Race(int primaryFirst, int late) {
    static final Race NONE = new Race(0, 0);

    static Stream<Race> all(int nodes) {
        return IntStream.range(1, 1 << (2 * nodes)).mapToObj(bits -> new Race(bits % (1 << nodes), bits >> nodes));
    }

    boolean hearsPrimaryFirst(int node) {
        return (primaryFirst >> node & 1) == 1;
    }

    boolean connectsLate(int node) {
        return (late >> node & 1) == 1;
    }
}
