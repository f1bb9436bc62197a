package io.slotkeeper.coordinator.consensus.workaround;

import java.lang.reflect.Field;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops Ratis's JVM pause monitor while the group has only one voter.
 *
 * <p>The monitor thread makes a leader step down after its process has been paused. A single coordinator has no
 * successor, and the thread uses a twentieth of its idle CPU time. Ratis has no setting to disable the monitor.
 * Thread-safe.
 */
public final class PauseMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    private boolean needed;
    private Optional<JvmPauseMonitor> stopped = Optional.empty();

    /**
     * Sets the number of voters, and restarts the monitor if there are several. May be called before the server starts.
     */
    public synchronized void setVoterCount(int count) {
        if (count > 1) {
            needed = true;
            stopped.ifPresent(JvmPauseMonitor::start);
            stopped = Optional.empty();
        }
    }

    /** Stops the monitor unless it is needed. Call it after the server has started. */
    public synchronized void onServerStarted(RaftServer server) {
        if (!needed) {
            stopped = of(server);
            stopped.ifPresent(JvmPauseMonitor::stop);
        }
    }

    /** Prevents any later restart of the monitor. */
    public synchronized void close() {
        stopped = Optional.empty();
    }

    private static Optional<JvmPauseMonitor> of(RaftServer server) {
        try {
            Field field = server.getClass().getDeclaredField("pauseMonitor");
            field.setAccessible(true);
            return Optional.of((JvmPauseMonitor) field.get(server));
        } catch (ReflectiveOperationException e) {
            LOG.debug("Cannot find the pause monitor in this Ratis release, so the monitor keeps running", e);
            return Optional.empty();
        }
    }
}
