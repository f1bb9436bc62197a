package io.slotkeeper.simulation.comparison;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One possible order of messages. Each component is a bit mask with one bit per node.
 *
 * @param primaryFirst the replicas that receive gossip from a demoted primary before gossip from its successor
 * @param late the replicas that connect after the others, and miss the full sync that the others start
 */
record Race(int primaryFirst, int late) {
    static final Race NONE = new Race(0, 0);

    static Stream<Race> all(int nodes) {
        return IntStream.range(1, 1 << (2 * nodes)).mapToObj(bits -> new Race(bits % (1 << nodes), bits >> nodes));
    }

    boolean receivesPrimaryFirst(int node) {
        return (primaryFirst >> node & 1) == 1;
    }

    boolean connectsLate(int node) {
        return (late >> node & 1) == 1;
    }
}
