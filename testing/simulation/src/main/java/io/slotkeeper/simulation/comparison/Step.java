package io.slotkeeper.simulation.comparison;

/**
 * One step of a schedule.
 *
 * @param node the index of the node that the action is performed on, from 0
 * @param other the index of the second node, for actions that involve two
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
