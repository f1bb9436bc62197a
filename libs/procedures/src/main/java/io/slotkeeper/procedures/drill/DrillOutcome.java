package io.slotkeeper.procedures.drill;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The measured impact of one fault.
 *
 * @param fault the injected fault
 * @param target the affected shard, node or coordinator
 * @param outageMillis the longest time without an acknowledged write. For a fault that causes a promotion, it runs from
 *     the old primary's last write to the new primary's first
 * @param boundMillis the longest acceptable write outage
 * @param errors the number of failed write attempts by error code
 * @param writes the counts of acknowledged and lost writes
 * @param reported what the history reports about the promotion
 * @param recoveryMillis the time from the fault until the cluster was healthy again
 */
record DrillOutcome(
        DrilledFault fault,
        String target,
        double outageMillis,
        long boundMillis,
        Map<String, Long> errors,
        Writes writes,
        Reported reported,
        long recoveryMillis) {
    /** The number of acknowledged writes, and how many of them are missing or unreadable. */
    record Writes(long acknowledged, long lost) {}

    /**
     * What the history reports about the promotion.
     *
     * @param cause the reason code of the election; empty if there was none
     * @param lossBytes the estimated replication gap in bytes; empty if no replica was promoted
     * @param loss the lost writes according to the history
     */
    record Reported(String cause, Optional<Long> lossBytes, String loss) {}

    DrillOutcome {
        errors = Map.copyOf(errors);
    }

    /** Returns why the fault failed its check, or empty if it passed. */
    Optional<String> failure() {
        if (outageMillis > boundMillis) {
            return Optional.of(String.format(
                    java.util.Locale.ROOT,
                    "writes were unavailable for %.0f ms, more than the bound of %d ms",
                    outageMillis,
                    boundMillis));
        }
        if (writes.lost() > 0 && !fault.mayLoseWrites()) {
            return Optional.of(writes.lost() + " acknowledged writes are missing, but this fault must not lose any");
        }
        return Optional.empty();
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("fault", fault.label());
        json.put("target", target);
        json.put("rtoMillis", Math.round(outageMillis * 1000) / 1000.0);
        json.put("boundMillis", boundMillis);
        json.put("errors", new TreeMap<>(errors));
        json.put("acknowledged", writes.acknowledged());
        json.put("lost", writes.lost());
        json.put("cause", reported.cause());
        reported.lossBytes()
                .ifPresent(bytes -> json.putAll(Map.of("reportedLossBytes", bytes, "reportedLoss", reported.loss())));
        json.put("healthyAfterMillis", recoveryMillis);
        json.put("ok", failure().isEmpty());
        failure().ifPresent(reason -> json.put("failure", reason));
        return json;
    }
}
