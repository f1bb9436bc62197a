package io.slotkeeper.cli.setup.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A coordinator or an agent. It reloads its secrets by itself, and needs a restart only for new settings.
 *
 * @param command {@code coordinator}, {@code host-agent} or {@code agent}
 * @param settings the files that it reads only when it starts, with its configuration file first
 * @param environment the variables among those settings
 */
record Service(String unit, String command, List<HostFile> settings, Map<String, String> environment) {
    /** Notes that the settings are about to change, so that the next run restarts the service if this one is interrupted. */
    void markOutdated(Machine machine) throws IOException {
        Files.createDirectories(marker(machine).getParent());
        Files.writeString(marker(machine), "");
    }

    void checkSettings(Machine machine) throws IOException {
        var mistake = machine.checkSettings(command, settings.getFirst().path(), environment);
        if (mistake.isPresent()) {
            throw new IOException("the " + command + " refuses its settings: " + mistake.get());
        }
    }

    boolean needsStart(Machine machine) throws IOException {
        for (HostFile file : settings) {
            if (!file.hasContent(machine)) {
                return true;
            }
        }
        return Files.exists(marker(machine)) || !machine.isRunning(unit);
    }

    List<Change> changes(Machine machine) throws IOException {
        List<Change> changes = new ArrayList<>();
        if (!machine.isEnabled(unit)) {
            changes.add(Change.systemctl(machine, "enable", unit));
        }
        if (needsStart(machine)) {
            changes.add(new Change(
                    "systemctl " + (machine.isRunning(unit) ? "restart " : "start ") + unit, List.of(), () -> {
                        machine.run("systemctl", "restart", unit);
                        Files.deleteIfExists(marker(machine));
                    }));
        }
        return changes;
    }

    private Path marker(Machine machine) {
        return machine.path("/run/slotkeeper-install/" + unit);
    }

    @Override
    public String toString() {
        return unit;
    }
}
