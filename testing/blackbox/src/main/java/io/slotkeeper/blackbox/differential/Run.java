package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.differential.Incident.Mode;
import io.slotkeeper.blackbox.plan.Names;

/**
 * Identifies one run of an incident.
 *
 * @param server the server's name and version, such as {@code Redis 7.0}
 */
public record Run(String incident, Mode mode, String server, Contender manager) {
    public enum Contender {
        SLOTKEEPER,
        /** Sentinel for a group, and Redis Cluster's own failover for a cluster. */
        NATIVE,
        NONE
    }

    public Run under(Contender other) {
        return new Run(incident, mode, server, other);
    }

    String managerName() {
        return switch (manager) {
            case SLOTKEEPER -> "Slotkeeper";
            case NATIVE -> mode == Mode.GROUP ? "Sentinel" : "Redis Cluster";
            case NONE -> "no manager";
        };
    }

    /** The directory of the run's logs, relative to that of the suite. */
    public String directory() {
        return server.replace(' ', '-') + "/" + incident + "-" + Names.of(mode) + "-" + Names.of(manager);
    }

    @Override
    public String toString() {
        return "%s, %s, %s, %s".formatted(incident, Names.of(mode), server, managerName());
    }
}
