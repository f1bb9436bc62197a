package io.slotkeeper.core.detect;

/**
 * The timeouts of the failure detector.
 *
 * @param silenceAfterMillis the time without a heartbeat after which an agent counts as lost, 300 to 60000
 * @param graceMillis how long a new leader waits for an agent's first heartbeat before the agent counts as lost, 0 to
 *     600000
 */
public record DetectionSettings(long silenceAfterMillis, long graceMillis) {
    public DetectionSettings {
        if (silenceAfterMillis < 300 || silenceAfterMillis > 60_000) {
            throw new IllegalArgumentException("silence-after is " + silenceAfterMillis
                    + " ms; it must be 300 to 60000 ms, so that it covers at least three heartbeats");
        }
        if (graceMillis < 0 || graceMillis > 600_000) {
            throw new IllegalArgumentException("grace is " + graceMillis + " ms; it must be 0 to 600000 ms");
        }
    }

    public static DetectionSettings defaults() {
        return new DetectionSettings(1000, 10_000);
    }
}
