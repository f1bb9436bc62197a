package io.slotkeeper.simulation.machine;

import java.util.Arrays;

/**
 * A priority queue of actions, ordered by due time and then by insertion. It is a binary heap in plain arrays for
 * speed, because every simulation step goes through it.
 */
final class ActionQueue {
    private static final int INITIAL_CAPACITY = 256;

    private long[] times = new long[INITIAL_CAPACITY];
    private long[] sequenceNumbers = new long[INITIAL_CAPACITY];
    private Runnable[] actions = new Runnable[INITIAL_CAPACITY];
    private int size;
    private long nextSequenceNumber;

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns when the next action is due. */
    long nextNanos() {
        return times[0];
    }

    void add(long nanos, Runnable action) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            sequenceNumbers = Arrays.copyOf(sequenceNumbers, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        long sequenceNumber = nextSequenceNumber++;
        int at = size++;
        while (at > 0 && isBefore(nanos, sequenceNumber, (at - 1) / 2)) {
            move((at - 1) / 2, at);
            at = (at - 1) / 2;
        }
        put(at, nanos, sequenceNumber, action);
    }

    /** Removes and returns the next action. */
    Runnable remove() {
        Runnable next = actions[0];
        size--;
        long nanos = times[size];
        long sequenceNumber = sequenceNumbers[size];
        Runnable last = actions[size];
        actions[size] = null;
        int at = 0;
        for (int child = firstChild(at);
                child < size && !isBefore(nanos, sequenceNumber, child);
                child = firstChild(at)) {
            move(child, at);
            at = child;
        }
        if (size > 0) {
            put(at, nanos, sequenceNumber, last);
        }
        return next;
    }

    /** Returns the index of the child that is due first, or an index beyond the end if there is no child. */
    private int firstChild(int at) {
        int left = 2 * at + 1;
        int right = left + 1;
        return right < size && isBefore(times[right], sequenceNumbers[right], left) ? right : left;
    }

    private boolean isBefore(long nanos, long sequenceNumber, int other) {
        return nanos == times[other] ? sequenceNumber < sequenceNumbers[other] : nanos < times[other];
    }

    private void move(int from, int to) {
        put(to, times[from], sequenceNumbers[from], actions[from]);
    }

    private void put(int at, long nanos, long sequenceNumber, Runnable action) {
        times[at] = nanos;
        sequenceNumbers[at] = sequenceNumber;
        actions[at] = action;
    }
}
