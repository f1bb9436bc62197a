package io.slotkeeper.agent.slots;

/**
 * Adapts the size of a {@code MIGRATE} batch so that the node is not blocked for longer than allowed. The key limit is
 * fixed, and the byte limit follows the duration of earlier batches. The byte limit never drops below
 * {@link #MIN_BYTES}: every batch pays for the round trip to the target and its replica, and smaller batches only pay
 * more often.
 */
public final class BatchSize {
    static final int MAX_KEYS = 500;
    public static final long MIN_BYTES = 16 << 10;
    private static final long INITIAL_BYTES = 256 << 10;
    private static final long MAX_BYTES = 2 << 20;
    private static final double GROWTH = 1.25;

    private long bytes = INITIAL_BYTES;

    /** Returns the memory limit for the keys of one batch. A single key may exceed it. */
    public long bytes() {
        return bytes;
    }

    /**
     * Adjusts the limit after a batch has been moved. A batch that was less than half full is ignored, because it does
     * not predict larger batches.
     *
     * @param limitMicros the maximum duration of a batch; the goal is a quarter of it, because clients queue up behind
     *     a batch
     */
    public void recordBatch(long movedBytes, long micros, long limitMicros) {
        if (movedBytes < bytes / 2) {
            return;
        }
        if (micros > limitMicros) {
            bytes = Math.max(MIN_BYTES, bytes / 2);
        } else if (micros < limitMicros / 4) {
            bytes = Math.min(MAX_BYTES, (long) (bytes * GROWTH));
        }
    }
}
