package io.slotkeeper.bench.simulate;

import io.slotkeeper.simulation.loss.Exemptions;
import io.slotkeeper.simulation.scenario.Simulator;

/**
 * The sums over many runs.
 *
 * @param millis the virtual time
 * @param lost the acknowledged writes that were missing at the end
 * @param exemptions the number of runs in which each documented limit applied
 */
public record Totals(long seeds, long millis, long promotions, long acknowledged, long lost, Exemptions exemptions) {
    static final Totals NONE = new Totals(0, 0, 0, 0, 0, Exemptions.NONE);

    Totals plus(Simulator.Outcome outcome) {
        return new Totals(
                seeds + 1,
                millis + outcome.millis(),
                promotions + outcome.promotions(),
                acknowledged + outcome.acknowledged(),
                lost + outcome.lost(),
                exemptions.plus(outcome.exemptions()));
    }

    Totals plus(Totals other) {
        return new Totals(
                seeds + other.seeds,
                millis + other.millis,
                promotions + other.promotions,
                acknowledged + other.acknowledged,
                lost + other.lost,
                exemptions.plus(other.exemptions));
    }
}
