package io.slotkeeper.blackbox.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The finished runs, optionally in a file with one JSON object per line. A run's last line counts. Thread-safe. */
public final class Measurements {
    private final Optional<Path> file;
    private final Map<Run, Measurement> byRun = new HashMap<>();

    public Measurements(Optional<Path> file) throws IOException {
        this.file = file;
        if (file.isPresent() && Files.exists(file.get())) {
            for (String line : Files.readAllLines(file.get())) {
                Measurement measurement = Measurement.parse(line);
                byRun.put(measurement.run(), measurement);
            }
        }
    }

    public synchronized void add(Measurement measurement) throws IOException {
        byRun.put(measurement.run(), measurement);
        if (file.isPresent()) {
            Files.createDirectories(file.get().toAbsolutePath().getParent());
            Files.writeString(
                    file.get(), measurement.toJson() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    public synchronized Measurement of(Run run) {
        return byRun.getOrDefault(run, Measurement.failed(run, "it has not run"));
    }

    /** Compares the three runs of the incident, mode and server that this run has. */
    public Comparison compare(Run run) {
        return new Comparison(
                of(run.under(Run.Contender.SLOTKEEPER)),
                of(run.under(Run.Contender.NATIVE)),
                of(run.under(Run.Contender.NONE)));
    }
}
