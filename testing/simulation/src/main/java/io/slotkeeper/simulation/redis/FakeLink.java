package io.slotkeeper.simulation.redis;

/** A replica's connection to its primary. {@link FakeReplication} implements the behaviour. */
public final class FakeLink {
    /** Whether the replica receives its primary's replication stream. */
    public boolean up;
    /** The run ID of the primary that the replica is connected to. */
    public String primaryRunId = "";
    /** The primary's {@link FakeNode#drops} when the replica connected. */
    int drops;
    /** Identifies the current connection; each new connection increments it. */
    int number;

    long connectedNanos;
    /** When the primary last received an acknowledgement from the replica. */
    long lastAckNanos = Long.MIN_VALUE / 2;
    /** When the link was first seen down. */
    private long downSinceNanos = Long.MIN_VALUE;

    /** Whether the replica reconnects later than the demoted primary and the other replicas after a takeover. */
    public boolean connectsLate;
    /** Whether the primary rejects the replica's password. */
    public boolean authFails;
    /** Whether the replica is waiting for a full sync that its primary blocks. */
    boolean waiting;
    /** Whether the replica is receiving a full sync. It keeps its old data until the sync completes. */
    public boolean inFullSync;
    /** Whether the replica has completed its first sync. */
    public boolean synced;
    /** Whether the replica can request a partial resync. */
    public boolean canPartialResync;
    /** Whether a part of the replication stream is in flight. */
    boolean streaming;
    /** Whether the replication stream is stalled. */
    public boolean frozen;

    /** The replication lag that this replica has in addition to all others. */
    public long extraLagMicros;

    /** The data that the replica has acknowledged last. */
    Write acknowledged;

    /** The {@link #number} of the connection on which it did so. */
    int acknowledgedOn = -1;

    /** Closes the connection. */
    public void disconnect() {
        up = false;
        waiting = false;
        inFullSync = false;
    }

    void established() {
        disconnect();
        up = true;
        synced = true;
        canPartialResync = true;
    }

    /** Closes the connection and discards the state that a partial resync needs. */
    void reset() {
        disconnect();
        synced = false;
        canPartialResync = false;
    }

    /** Returns how long the link has been down; -1 if it is up or the node needs no link. */
    long downNanos(boolean needed, long nanos) {
        if (up || !needed) {
            downSinceNanos = Long.MIN_VALUE;
            return -1;
        }
        downSinceNanos = downSinceNanos == Long.MIN_VALUE ? nanos : downSinceNanos;
        return nanos - downSinceNanos;
    }
}
