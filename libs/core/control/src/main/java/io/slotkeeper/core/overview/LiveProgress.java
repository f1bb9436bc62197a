package io.slotkeeper.core.overview;

/**
 * The live progress of the current operation, as one coordinator sees it. It is not stored in the log.
 *
 * @param operation the id of the operation
 * @param keys the number of keys moved so far. The leader includes the keys of unfinished slots
 * @param bytes the memory usage of those keys
 * @param keysTotal the keys moved so far, plus an estimate of the remaining keys from the current key counts of the
 *     sources
 * @param keysPerSecond the rate over the last few seconds; 0 while nothing moves
 * @param bytesPerSecond the same rate, in bytes of memory
 * @param etaMillis the estimated time until the last slot has moved; -1 if unknown
 * @param waitingFor a clause that says what the operation waits for; empty if it is not waiting, or if only the leader
 *     knows the reason
 */
public record LiveProgress(
        long operation,
        long keys,
        long bytes,
        long keysTotal,
        long keysPerSecond,
        long bytesPerSecond,
        long etaMillis,
        String waitingFor) {}
