package io.slotkeeper.coordinator.consensus.workaround;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads of one Ratis server. Ratis closes its log without waiting for the leader's event thread, which then fails
 * on its next read. This group keeps such a harmless failure from being reported as an uncaught exception. Thread-safe.
 */
public final class ServerThreads extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(ServerThreads.class);

    private volatile boolean closing;

    public ServerThreads(String name) {
        super(name);
    }

    /** Must be called before the server is closed. */
    public void closing() {
        closing = true;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (closing && failure instanceof IllegalStateException) {
            LOG.debug("{} outlived its log", thread.getName(), failure);
        } else {
            super.uncaughtException(thread, failure);
        }
    }
}
