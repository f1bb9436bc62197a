package io.slotkeeper.coordinator.consensus.workaround;

import java.lang.reflect.Field;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread by which Ratis has a leader step down after a pause of its process. A coordinator that is alone has nobody to step down for, and the
 * thread is a twentieth of its work at rest. No setting turns it off, so it is stopped until there are others. Thread-safe.
 */
public final class PauseMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    private boolean needed;
    private Optional<JvmPauseMonitor> stopped = Optional.empty();

    /** The group has so many voters, also before the start. */
    public synchronized void voters(int count) {
        if (count > 1) {
            needed = true;
            stopped.ifPresent(JvmPauseMonitor::start);
            stopped = Optional.empty();
        }
    }

    /** The server has started, and its monitor with it. */
    public synchronized void open(RaftServer server) {
        if (!needed) {
            stopped = of(server);
            stopped.ifPresent(JvmPauseMonitor::stop);
        }
    }

    /** Nothing is started from now on. */
    public synchronized void close() {
        stopped = Optional.empty();
    }

    private static Optional<JvmPauseMonitor> of(RaftServer server) {
        try {
            Field field = server.getClass().getDeclaredField("pauseMonitor");
            field.setAccessible(true);
            return Optional.of((JvmPauseMonitor) field.get(server));
        } catch (ReflectiveOperationException e) {
            LOG.debug("This release of Ratis keeps its pause monitor elsewhere, so that runs on", e);
            return Optional.empty();
        }
    }
}
