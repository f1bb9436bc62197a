package io.slotkeeper.cli.setup.host;

import java.io.IOException;
import java.util.List;

/**
 * One step of an installation.
 *
 * @param summary what the step does, such as {@code create /etc/slotkeeper/ca.crt}
 * @param details the lines that it adds and removes, without secrets
 */
public record Change(String summary, List<String> details, Action action) {
    /** Carries out a step. */
    public interface Action {
        void run() throws IOException;
    }

    static Change systemctl(Machine machine, String verb, String unit) {
        return new Change("systemctl " + verb + " " + unit, List.of(), () -> machine.run("systemctl", verb, unit));
    }

    static Change daemonReload(Machine machine) {
        return new Change("systemctl daemon-reload", List.of(), () -> machine.run("systemctl", "daemon-reload"));
    }
}
