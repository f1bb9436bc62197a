package io.slotkeeper.coordinator.consensus;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread by which Ratis has a leader step down after a pause of its process. No setting turns it off. Stateless. */
final class PauseMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    private PauseMonitor() {}

    /**
     * Ends that of a server that has started. Whoever starts alone has nobody to step down for, and the thread is a twentieth of its work at rest.
     */
    static void end(RaftServer server) {
        try {
            Field field = server.getClass().getDeclaredField("pauseMonitor");
            field.setAccessible(true);
            ((JvmPauseMonitor) field.get(server)).stop();
        } catch (ReflectiveOperationException e) {
            LOG.debug("This release of Ratis keeps its pause monitor elsewhere, so that runs on", e);
        }
    }
}
