package io.slotkeeper.simulation.redis;

/** A replica's connection to its primary. Behaviour: {@link FakeReplication}. */
public final class FakeLink {
    /** It receives what its primary writes. */
    public boolean up;
    /** The process of the primary that it is linked to. */
    public String to = "";
    /** How often that had dropped its replicas. */
    int drops;
    /** Another one for each connection. */
    int number;

    long connectedNanos;
    /** When its primary last heard it. */
    long heardNanos = Long.MIN_VALUE / 2;
    /** Since when it has been down, as far as somebody has asked since. */
    private long lostNanos = Long.MIN_VALUE;

    /** After a takeover it is slower than the demoted primary, and than the other replicas. */
    public boolean connectsLate;
    /** Its primary does not let it in. */
    public boolean lockedOut;
    /** Its primary holds back the copy that it needs. */
    boolean waiting;
    /** It is receiving a full copy, and holds what it held before. */
    public boolean copying;
    /** It has finished its first sync. */
    public boolean synced;
    /** It can ask to go on where it stopped. */
    public boolean mayGoOn;
    /** Something of the replication stream is on its way. */
    boolean streaming;
    /** Nothing of the stream is received. */
    public boolean frozen;

    /** The connection is gone. */
    public void disconnect() {
        up = false;
        waiting = false;
        copying = false;
    }

    void established() {
        disconnect();
        up = true;
        synced = true;
        mayGoOn = true;
    }

    /** The replica has nothing to go on with. */
    void lose() {
        disconnect();
        synced = false;
        mayGoOn = false;
    }

    /** For how long it has been down; -1 while it is up, or not wanted. */
    long downNanos(boolean wanted, long nanos) {
        if (up || !wanted) {
            lostNanos = Long.MIN_VALUE;
            return -1;
        }
        lostNanos = lostNanos == Long.MIN_VALUE ? nanos : lostNanos;
        return nanos - lostNanos;
    }
}
