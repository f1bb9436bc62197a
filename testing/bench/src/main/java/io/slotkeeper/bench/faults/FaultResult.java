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
 * @param losses what a client beside the partitioned primary lost in each round; empty if there was no such client
 */
record FaultResult(
        List<Long> recoveryNanos,
        int unrecovered,
        Optional<String> failure,
        Optional<String> skipReason,
        List<PartitionLoss> losses) {
    FaultResult {
        recoveryNanos = List.copyOf(recoveryNanos);
        losses = List.copyOf(losses);
    }

    FaultResult(List<Long> recoveryNanos, int unrecovered, Optional<String> failure) {
        this(recoveryNanos, unrecovered, failure, Optional.empty(), List.of());
    }

    static FaultResult notMeasured(String reason) {
        return new FaultResult(List.of(), 0, Optional.empty(), Optional.of(reason), List.of());
    }

    static FaultResult failed(String reason) {
        return new FaultResult(List.of(), 0, Optional.of(reason));
    }

    boolean clean() {
        return unrecovered == 0 && failure.isEmpty() && losses.stream().allMatch(loss -> loss.splitBrain() == 0);
    }
}
