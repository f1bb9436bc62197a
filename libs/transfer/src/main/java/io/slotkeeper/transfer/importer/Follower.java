package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/** Copies what one server of the source holds, and keeps up with it. {@link #run} has a thread of its own; everything else is for another one. */
interface Follower extends Closeable {
    /** Works until it is closed. */
    void run() throws IOException, InterruptedException;

    /** Whether all is there that the source held at the beginning. */
    boolean isCopied();

    /** Asks the source how far it is now. */
    Checkpoint checkpoint() throws IOException, InterruptedException;

    /** Complains unless all writes to its keys happen at the server that is followed. */
    void requireInCharge() throws IOException, InterruptedException;

    /** Has all keys of these slots copied again, since the cluster may have lost some. */
    void copyAgain(SlotSet slots);

    /** The large keys whose changes are not in the cluster yet. A checkpoint does not wait for them. */
    Set<SourceKey> staleKeys();

    /** While this is set, stale keys are read without delay. */
    void hurry(boolean on);

    /** Asks the source how many keys without a TTL it has. */
    long persistentKeys() throws IOException, InterruptedException;

    /** About once a second, and more often during the cut-over. */
    void tick() throws IOException, InterruptedException;
}
