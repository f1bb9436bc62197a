package io.slotkeeper.core.operation;

/**
 * The committed progress of an operation.
 *
 * @param slotsDone the number of slots that their target owns
 * @param slotsSkipped the number of slots that were skipped because of a big key
 * @param keys the number of keys moved in completed batches
 * @param bytes the measured memory usage of those keys
 */
public record Progress(int slotsDone, int slotsSkipped, long keys, long bytes) {
    /** The progress before any work is done. */
    public static final Progress NONE = new Progress(0, 0, 0, 0);

    public Progress plus(int slots, long moreKeys, long moreBytes) {
        return new Progress(slotsDone + slots, slotsSkipped, keys + moreKeys, bytes + moreBytes);
    }

    Progress plusSkipped(int slots) {
        return new Progress(slotsDone, slotsSkipped + slots, keys, bytes);
    }
}
