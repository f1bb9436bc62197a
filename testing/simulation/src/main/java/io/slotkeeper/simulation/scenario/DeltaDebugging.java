package io.slotkeeper.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Shrinks a failing list for as long as it keeps failing (Zeller and Hildebrandt, 2002). */
public final class DeltaDebugging {
    private DeltaDebugging() {}

    /**
     * Returns the shortest failing list that was found.
     *
     * @param failing a list that is assumed to fail
     * @param fails tests a list; it can end the search by always returning false
     */
    public static <T> List<T> shortest(List<T> failing, Predicate<List<T>> fails) {
        List<T> shortest = failing;
        int parts = 2;
        while (!shortest.isEmpty() && parts <= Math.max(2, shortest.size())) {
            List<T> shorter = shorter(shortest, parts, fails);
            if (shorter.size() < shortest.size()) {
                shortest = shorter;
                parts = Math.max(2, parts - 1);
            } else if (parts >= shortest.size()) {
                break;
            } else {
                parts = Math.min(shortest.size(), parts * 2);
            }
        }
        return shortest;
    }

    /**
     * Splits the list into parts and drops one that is not needed for the failure. Returns the same list if every part
     * is needed.
     */
    private static <T> List<T> shorter(List<T> all, int parts, Predicate<List<T>> fails) {
        for (int part = 0; part < parts; part++) {
            int from = all.size() * part / parts;
            int to = all.size() * (part + 1) / parts;
            List<T> rest = new ArrayList<>(all.subList(0, from));
            rest.addAll(all.subList(to, all.size()));
            if (to > from && fails.test(rest)) {
                return rest;
            }
        }
        return all;
    }
}
