package io.slotkeeper.agent.node;

import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.agent.process.ProcessLiveness;
import io.slotkeeper.agent.process.ShutdownSave;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a primary as down while it saves its final RDB, which can take minutes. A replica can then take over
 * immediately, and the save can finish.
 *
 * <p>The server keeps running if the save fails. A fence and {@code CLIENT KILL} are therefore queued on the agent's
 * connection before the shutdown is reported. The server reads them in the same event loop iteration as the writes that
 * have queued up meanwhile, and closes those clients before it sends any reply. Runs on the agent's event loop.
 */
final class ShutdownFence {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownFence.class);

    private final NodeCommands node;
    private final NodeSettings settings;
    private final Supplier<List<RedisRequest>> fence;
    private final NodeProcess process;
    private final Supplier<Optional<ServerProcess>> server;
    private Future<?> queued = Future.succeededFuture();

    ShutdownFence(
            NodeCommands node,
            NodeSettings settings,
            Supplier<List<RedisRequest>> fence,
            NodeProcess process,
            Supplier<Optional<ServerProcess>> server) {
        this.node = node;
        this.settings = settings;
        this.fence = fence;
        this.process = process;
        this.server = server;
    }

    /**
     * Same as {@link NodeProcess#checkLiveness}, except that a managed process that is shutting down is fenced and counts as
     * {@link ProcessLiveness#EXITING}. Never fails.
     */
    Future<ProcessLiveness> checkLiveness(String runId) {
        return process.checkLiveness(runId)
                .compose(liveness -> liveness == ProcessLiveness.RUNNING && settings.isManaged()
                        ? isShuttingDown(runId)
                                .map(shuttingDown -> shuttingDown && queueFence()
                                        ? ProcessLiveness.EXITING
                                        : ProcessLiveness.RUNNING)
                        : Future.succeededFuture(liveness));
    }

    private Future<Boolean> isShuttingDown(String runId) {
        return server.get()
                .map(known -> process.inspect(
                        runId, files -> ShutdownSave.isRunning(files, known.directory(), known.logFile())))
                .orElse(Future.succeededFuture(false))
                .otherwise(false);
    }

    /** Queues the fence if necessary, and returns whether the commands are pending on the connection. */
    private boolean queueFence() {
        if (queued.isComplete()) {
            LOG.info("The node is saving its RDB before it exits; reporting it as down from now on");
            List<RedisRequest> commands = new ArrayList<>(fence.get());
            commands.add(NodeRequests.of("CLIENT", "KILL", "TYPE", "normal"));
            queued = node.run(commands);
        }
        return !queued.isComplete();
    }
}
