package io.slotkeeper.bench.faults;

import java.util.List;
import java.util.Optional;

/**
 * The result of one system under one kind of fault.
 *
 * @param recoveryNanos the time from each fault to the first write that another node accepted, in the slowest shard
 * @param unrecovered the number of rounds without such a write before the timeout
 * @param failure why the run stopped early; empty if it did not
 * @param skipReason why the fault was not measured; empty if it was
 */
record FaultResult(List<Long> recoveryNanos, int unrecovered, Optional<String> failure, Optional<String> skipReason) {
    FaultResult {
        recoveryNanos = List.copyOf(recoveryNanos);
    }

    FaultResult(List<Long> recoveryNanos, int unrecovered, Optional<String> failure) {
        this(recoveryNanos, unrecovered, failure, Optional.empty());
    }

    static FaultResult notMeasured(String reason) {
        return new FaultResult(List.of(), 0, Optional.empty(), Optional.of(reason));
    }

    static FaultResult failed(String reason) {
        return new FaultResult(List.of(), 0, Optional.of(reason));
    }

    boolean clean() {
        return unrecovered == 0 && failure.isEmpty();
    }
}
