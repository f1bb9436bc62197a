package io.slotkeeper.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Where and how much an agent saves of the writes that a failover loses.
 *
 * @param directory empty for a folder in the server's own directory
 * @param maxBytes the total size of one agent's records; 0 turns saving off
 * @param maxAge the age at which a record is deleted
 * @param timeout how long saving may take, and may therefore delay the node's rejoin
 */
public record LostWritesOptions(Optional<Path> directory, long maxBytes, Duration maxAge, Duration timeout) {
    public static final LostWritesOptions DEFAULTS =
            new LostWritesOptions(Optional.empty(), 256L << 20, Duration.ofDays(7), Duration.ofSeconds(10));

    public boolean isOn() {
        return maxBytes > 0;
    }
}
