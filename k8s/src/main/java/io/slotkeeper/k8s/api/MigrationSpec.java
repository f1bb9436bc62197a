package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.Objects;

/**
 * The settings for the slot migrations that follow a change in the number of shards.
 *
 * @param keysPerSecond the rate limit across all shards, up to 2^31-1; 0 for no limit
 * @param bigKeys how to handle slots that hold a big key
 * @param bigKeyBytes the memory usage above which a key counts as big, 1024 to 2^31-1
 */
public record MigrationSpec(
        @JsonPropertyDescription("Maximum number of keys to migrate per second. 0 means no limit.")
        @Min(0)
        @Max(Integer.MAX_VALUE)
        @Default("0")
        Integer keysPerSecond,

        @JsonPropertyDescription("How to handle slots that hold a big key. Last: migrate them last."
                + " Skip: leave them where they are. Abort: abort the operation.")
        @Default("Last")
        BigKeys bigKeys,

        @JsonPropertyDescription("Memory usage in bytes above which a key counts as big.")
        @Min(1024)
        @Max(Integer.MAX_VALUE)
        @Default("16777216")
        Integer bigKeyBytes) {
    /** How to handle slots that hold a big key. */
    public enum BigKeys {
        /** The slots are migrated last, one at a time. */
        Last,
        /** The slots are not migrated. */
        Skip,
        /** The operation is aborted. */
        Abort
    }

    public MigrationSpec {
        keysPerSecond = Objects.requireNonNullElse(keysPerSecond, 0);
        bigKeys = Objects.requireNonNullElse(bigKeys, BigKeys.Last);
        bigKeyBytes = Objects.requireNonNullElse(bigKeyBytes, 16_777_216);
    }
}
