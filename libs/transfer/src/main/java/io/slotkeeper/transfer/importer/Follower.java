package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/**
 * Copies the data of one source server and then applies its changes. {@link #run} runs on its own thread; all other
 * methods are called from one other thread.
 */
interface Follower extends Closeable {
    /** Copies and follows until the follower is closed. */
    void run() throws IOException, InterruptedException;

    /** Returns whether the initial copy is complete. */
    boolean isInitialCopyDone();

    /** Returns a checkpoint at the source's current position. */
    CatchUpPoint checkpoint() throws IOException, InterruptedException;

    /** Throws unless the followed server receives all writes to its keys. */
    void requireReceivesAllWrites() throws IOException, InterruptedException;

    /** Schedules another copy of all keys in these slots, because the cluster may have lost some. */
    void copyAgain(SlotSet slots);

    /** Returns the large keys whose changes are not in the cluster yet. A checkpoint does not wait for them. */
    Set<SourceKey> staleKeys();

    /** While this is set, stale keys are read without delay. */
    void setUrgent(boolean urgent);

    /** Returns the number of keys without a TTL on the source. */
    long persistentKeys() throws IOException, InterruptedException;

    /** Keeps the connections alive. Called about once a second, and more often during the cutover. */
    void tick() throws IOException, InterruptedException;
}
