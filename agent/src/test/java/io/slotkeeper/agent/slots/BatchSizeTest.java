package io.slotkeeper.agent.slots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class BatchSizeTest {
    private static final long BOUND = 20_000;

    private static long convergedBytes(LongUnaryOperator microsOfBytes) {
        BatchSize size = new BatchSize();
        for (int i = 0; i < 100; i++) {
            size.recordBatch(size.bytes(), microsOfBytes.applyAsLong(size.bytes()), BOUND);
        }
        return size.bytes();
    }

    @Test
    void batchesGrowWhileTheyAreFast() {
        assertThat(convergedBytes(bytes -> 1_000 + bytes / 1_000)).isEqualTo(2 << 20);
    }

    @Test
    void batchesThatTakeTooLongGetSmaller() {
        long bytes = convergedBytes(b -> b / 10);
        assertThat(bytes / 10).isLessThanOrEqualTo(BOUND);
        assertThat(bytes).isGreaterThan(BatchSize.MIN_BYTES);
    }

    @Test
    void highLatencyToTheTargetDoesNotShrinkBatchesBelowTheMinimum() {
        assertThat(convergedBytes(bytes -> 50_000)).isEqualTo(BatchSize.MIN_BYTES);
    }

    @Test
    void aMostlyEmptyBatchDoesNotChangeTheSize() {
        BatchSize size = new BatchSize();
        long before = size.bytes();
        size.recordBatch(before / 4, 1, BOUND);
        size.recordBatch(before / 4, 10 * BOUND, BOUND);
        assertThat(size.bytes()).isEqualTo(before);
    }
}
