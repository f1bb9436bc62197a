package io.slotkeeper.bench.simulate;

import io.slotkeeper.simulation.loss.Exemptions;
import io.slotkeeper.simulation.scenario.ShardWait;
import io.slotkeeper.simulation.scenario.Simulator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The sums over many runs.
 *
 * @param millis the virtual time
 * @param lost the acknowledged writes that were missing at the end
 * @param exemptions the number of runs in which each documented limit applied
 * @param waits the number of shards that waited for a forced failover, by cause
 */
public record Totals(
        long seeds,
        long millis,
        long promotions,
        long acknowledged,
        long lost,
        Exemptions exemptions,
        Map<ShardWait, Long> waits) {
    static final Totals NONE = new Totals(0, 0, 0, 0, 0, Exemptions.NONE, Map.of());

    Totals plus(Simulator.Outcome outcome) {
        return new Totals(
                seeds + 1,
                millis + outcome.millis(),
                promotions + outcome.promotions(),
                acknowledged + outcome.acknowledged(),
                lost + outcome.lost(),
                exemptions.plus(outcome.exemptions()),
                waitsPlus(outcome.waits().stream()
                        .collect(Collectors.groupingBy(cause -> cause, Collectors.counting()))));
    }

    Totals plus(Totals other) {
        return new Totals(
                seeds + other.seeds,
                millis + other.millis,
                promotions + other.promotions,
                acknowledged + other.acknowledged,
                lost + other.lost,
                exemptions.plus(other.exemptions),
                waitsPlus(other.waits));
    }

    private Map<ShardWait, Long> waitsPlus(Map<ShardWait, Long> others) {
        Map<ShardWait, Long> sum = new TreeMap<>(waits);
        others.forEach((cause, count) -> sum.merge(cause, count, Long::sum));
        return sum;
    }
}
