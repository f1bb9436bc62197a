package io.slotkeeper.agent;

import io.slotkeeper.agent.health.ServingRole;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link RoleHook} on a worker thread, one run at a time, until the last successful run was for the node's
 * current role. Roles that begin and end during a run are skipped. Used on the agent's event loop.
 */
final class RoleHookRunner {
    private static final Logger LOG = LoggerFactory.getLogger(RoleHookRunner.class);
    private static final long RETRY_NANOS = 5_000_000_000L;

    private final Vertx vertx;
    private final RoleHook hook;
    private final String agent;
    private final Supplier<String> group;
    private ServingRole role = ServingRole.NONE;
    private Optional<ServingRole> lastRun = Optional.empty();
    private OptionalLong retryNanos = OptionalLong.empty();
    private Future<Void> run = Future.succeededFuture();
    private boolean stopped;
    private Optional<String> failure = Optional.empty();

    RoleHookRunner(Vertx vertx, RoleHook hook, String agent, Supplier<String> group) {
        this.vertx = vertx;
        this.hook = hook;
        this.agent = agent;
        this.group = group;
    }

    /** Records the current role. Must be called regularly, because that also retries a failed run. */
    void onRole(ServingRole current) {
        role = current;
        boolean retryDue = retryNanos.isPresent() && System.nanoTime() - retryNanos.getAsLong() >= 0;
        if (!stopped && run.isComplete() && (retryDue || !lastRun.equals(Optional.of(current)))) {
            run = runFor(current);
            run.onComplete(done -> onRole(role));
        }
    }

    /** Returns how the last completed run has failed, as a predicate. */
    Optional<String> failure() {
        return failure;
    }

    /** Runs the hook a last time, for no role, because nothing guards the node from now on. Never fails. */
    Future<Void> stop() {
        stopped = true;
        return run.compose(done -> runFor(ServingRole.NONE));
    }

    private Future<Void> runFor(ServingRole next) {
        lastRun = Optional.of(next);
        retryNanos = OptionalLong.empty();
        List<String> command = new ArrayList<>(hook.command());
        command.addAll(List.of(next.label(), group.get(), agent));
        return vertx.executeBlocking(() -> execute(command), false)
                .otherwise(cause -> "could not be run: " + cause.getMessage())
                .map(problem -> {
                    failure = Optional.of(problem).filter(text -> !text.isEmpty());
                    if (problem.isEmpty()) {
                        LOG.info("The --on-role-change program has completed for the role {}", next.label());
                    } else {
                        LOG.warn("The --on-role-change program for the role {} {}", next.label(), problem);
                        retryNanos = OptionalLong.of(System.nanoTime() + RETRY_NANOS);
                    }
                    return null;
                });
    }

    /** Blocks until the program has exited. Returns what went wrong, or an empty string. */
    private String execute(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // The agent's settings may include a password.
        builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
        Process process = builder.start();
        process.getOutputStream().close();
        if (process.waitFor(hook.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
            return process.exitValue() == 0 ? "" : "exited with code " + process.exitValue();
        }
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        return "was killed after " + hook.timeout().toMillis() + " ms";
    }
}
