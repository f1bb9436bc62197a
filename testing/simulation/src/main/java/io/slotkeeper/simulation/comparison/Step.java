package io.slotkeeper.simulation.comparison;

/**
 * One thing that is done.
 *
 * @param node whom it is done to, from 0
 * @param other whom it is about, for actions between two
 */
public record Step(NodeAction action, int node, int other) {
    @Override
    public String toString() {
        return switch (action) {
            case REPLICATE, FORGET, MEET -> node + " " + action + " " + other;
            default -> node + " " + action;
        };
    }
}
