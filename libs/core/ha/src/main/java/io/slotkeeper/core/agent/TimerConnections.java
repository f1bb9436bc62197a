package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.TimerTarget;

/** Arms lease timers on a server. Callbacks run on the agent's thread. */
public interface TimerConnections {
    /**
     * Arms a timer, which pauses the server's writes unless it is cancelled in time.
     *
     * @param checkFirst whether to try the commands without effect first, because one that fails could pause writes at once
     */
    Timer arm(TimerTarget target, long millis, boolean checkFirst, Listener listener);

    /** Returns the shortest timer whose renewals are affordable at present, in milliseconds. */
    long minMillis();

    /** One timer. */
    interface Timer {
        /** Cancels the timer, if the server can be reached. The listener is not called again. */
        void cancel();
    }

    /** Receives the progress of one timer. A server that cannot be reached causes no call. */
    interface Listener {
        /** The server's host has accepted the connection. */
        void onConnected();

        /**
         * The server has read the timer.
         *
         * @param tickMillis how late an idle server may run it
         */
        void onArmed(long tickMillis);

        /** The server has answered, but does not run the timer. */
        void onRefused(String reason);

        /** The timer has expired, or its connection has closed. */
        void onEnded();
    }
}
