package io.slotkeeper.simulation.scenario;

/**
 * One fault or operator request in a scenario. Its targets are chosen only when it occurs: {@code first} and
 * {@code second} are taken modulo the number of possible targets.
 *
 * @param atMillis the start, measured from when the cluster was ready
 * @param durationMillis the duration, for faults that have one
 */
record Fault(long atMillis, FaultKind kind, int first, int second, long durationMillis) {
    Fault withDuration(long millis) {
        return new Fault(atMillis, kind, first, second, millis);
    }

    @Override
    public String toString() {
        return "at " + atMillis + " ms: " + kind + " (" + first + ", " + second + ") for " + durationMillis + " ms";
    }
}
