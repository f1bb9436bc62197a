package io.slotkeeper.core.request;

import io.slotkeeper.core.plan.MemoryBalance;
import io.slotkeeper.core.protocol.MeasuringMethod;
import java.util.Map;
import java.util.Objects;

/**
 * The part of a dry run that only a rebalance by memory has.
 *
 * @param methods how each shard was measured; a shard that neither has nor receives slots is missing
 */
public record MemoryReport(MemoryBalance balance, Map<String, MeasuringMethod> methods) {
    public MemoryReport {
        Objects.requireNonNull(balance);
        methods = Map.copyOf(methods);
    }
}
