package io.slotkeeper.simulation.machine;

import java.util.Arrays;

/**
 * A priority queue of actions, ordered by due time and then by insertion. It is a binary heap in plain arrays for
 * speed, because every simulation step goes through it.
 */
final class DueActions {
    private static final int FIRST_CAPACITY = 256;

    private long[] times = new long[FIRST_CAPACITY];
    private long[] orders = new long[FIRST_CAPACITY];
    private Runnable[] actions = new Runnable[FIRST_CAPACITY];
    private int size;
    private long planned;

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
            orders = Arrays.copyOf(orders, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        long order = planned++;
        int at = size++;
        while (at > 0 && isBefore(nanos, order, (at - 1) / 2)) {
            move((at - 1) / 2, at);
            at = (at - 1) / 2;
        }
        put(at, nanos, order, action);
    }

    /** Removes and returns the next action. */
    Runnable remove() {
        Runnable next = actions[0];
        size--;
        long nanos = times[size];
        long order = orders[size];
        Runnable last = actions[size];
        actions[size] = null;
        int at = 0;
        for (int child = firstChild(at); child < size && !isBefore(nanos, order, child); child = firstChild(at)) {
            move(child, at);
            at = child;
        }
        if (size > 0) {
            put(at, nanos, order, last);
        }
        return next;
    }

    /** Returns the index of the child that is due first, or an index beyond the end if there is no child. */
    private int firstChild(int at) {
        int left = 2 * at + 1;
        int right = left + 1;
        return right < size && isBefore(times[right], orders[right], left) ? right : left;
    }

    private boolean isBefore(long nanos, long order, int other) {
        return nanos == times[other] ? order < orders[other] : nanos < times[other];
    }

    private void move(int from, int to) {
        put(to, times[from], orders[from], actions[from]);
    }

    private void put(int at, long nanos, long order, Runnable action) {
        times[at] = nanos;
        orders[at] = order;
        actions[at] = action;
    }
}
