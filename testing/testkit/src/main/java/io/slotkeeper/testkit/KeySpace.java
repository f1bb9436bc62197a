package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.Optional;

/**
 * The naming and expiry of the keys of a {@link WriteLoad}.
 *
 * @param prefix the prefix of every key, outside its hash tag
 * @param expiry the TTL of each key; empty for none
 */
public record KeySpace(String prefix, Optional<Duration> expiry) {
    /** Keys without a prefix or TTL. */
    public static final KeySpace PLAIN = new KeySpace("", Optional.empty());
}
