package io.slotkeeper.core.protocol;

/**
 * The primary on which a replica's agent holds a lease timer.
 *
 * @param runId the run ID of the primary's process
 * @param slot one of its slots, because the timer waits for a key
 * @param millis the configured lease, which is the shortest length of the timer
 */
public record TimerTarget(Endpoint node, String runId, int slot, long millis) {
    /** Returns a word that differs for every target. */
    public String id() {
        return runId + "@" + node.host() + ":" + node.port() + "/" + slot + "/" + millis;
    }
}
