package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the last known addresses of the other coordinators in the data directory, because the group may have changed
 * since {@code --seeds} was configured. The file is only a hint for the next start. Without it, the coordinator uses
 * the configured seeds.
 */
public final class KnownSeeds {
    private static final Logger LOG = LoggerFactory.getLogger(KnownSeeds.class);
    private static final String FILE = "seeds";

    private KnownSeeds() {}

    /** Returns the given seeds together with the saved seeds. */
    public static List<String> mergeWithSaved(List<String> seeds, Path dataDir) {
        Set<String> all = new TreeSet<>(seeds);
        Path file = dataDir.resolve(FILE);
        if (Files.exists(file)) {
            try {
                all.addAll(Files.readAllLines(file));
            } catch (IOException e) {
                LOG.warn("{} cannot be read: {}", file, e.getMessage());
            }
        }
        return List.copyOf(all);
    }

    /** Saves the seeds whenever another coordinator joins. The data directory must be open. */
    public static void saveOnJoin(ClusterBus bus, Path dataDir) {
        Path file = dataDir.resolve(FILE);
        bus.membership().onJoined(member -> {
            if (member.role() == BusMember.Role.COORDINATOR) {
                try {
                    Files.write(file, new TreeSet<>(bus.membership().seeds()));
                } catch (IOException e) {
                    LOG.warn("{} cannot be written: {}", file, e.getMessage());
                }
            }
        });
    }
}
