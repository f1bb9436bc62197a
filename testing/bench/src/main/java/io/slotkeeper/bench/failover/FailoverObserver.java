package io.slotkeeper.bench.failover;

import redis.clients.jedis.HostAndPort;

/** Collects what a system reports about its own failovers, in addition to the time measured from outside. */
interface FailoverObserver extends AutoCloseable {
    /** The observer for a system that reports nothing. */
    FailoverObserver NONE = new FailoverObserver() {
        @Override
        public void afterRecovery(long killedAtNanos, HostAndPort killed) {}

        @Override
        public void afterHealing() {}

        @Override
        public void close() {}
    };

    /** Called when the first write after a kill has been accepted. */
    void afterRecovery(long killedAtNanos, HostAndPort killed);

    /** Called when the killed node is back and in sync. */
    void afterHealing();

    @Override
    void close();
}
