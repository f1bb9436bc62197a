package io.slotkeeper.cli.setup.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * One step of an installation.
 *
 * @param summary what the step does, such as {@code create /etc/slotkeeper/ca.crt}
 * @param details the lines that it adds and removes, without secrets
 */
public record Change(String summary, List<String> details, Action action) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Carries out a step. */
    public interface Action {
        void run() throws IOException;
    }

    static Change systemctl(Machine machine, String verb, String unit) {
        return new Change("systemctl " + verb + " " + unit, List.of(), () -> machine.run("systemctl", verb, unit));
    }

    /** Returns a step that is repeated while a service starts or a leader is elected. */
    static Change repeated(String summary, Action action) {
        return new Change(summary, List.of(), () -> {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (true) {
                try {
                    action.run();
                    return;
                } catch (IOException e) {
                    if (System.nanoTime() - deadline > 0) {
                        throw e;
                    }
                    LockSupport.parkNanos(POLL.toNanos());
                }
            }
        });
    }

    static Change daemonReload(Machine machine) {
        return new Change("systemctl daemon-reload", List.of(), () -> machine.run("systemctl", "daemon-reload"));
    }

    /** Returns this step with further work before and after it. */
    Change between(Action before, Action after) {
        return new Change(summary, details, () -> {
            before.run();
            action.run();
            after.run();
        });
    }
}
