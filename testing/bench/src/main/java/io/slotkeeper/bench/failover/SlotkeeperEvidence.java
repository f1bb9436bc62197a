package io.slotkeeper.bench.failover;

import java.util.List;
import java.util.Map;

/**
 * What Slotkeeper itself reported during the kills.
 *
 * @param stream what a subscriber of the slot stream received
 * @param phaseNanos the durations of each failover phase, from the history
 * @param activations the number of promotions in the history; one per kill in a clean run
 * @param estimatedLossBytes the sum of the loss estimates in the history
 */
record SlotkeeperEvidence(Stream stream, Map<String, List<Long>> phaseNanos, int activations, long estimatedLossBytes) {
    /** The phases of a failover, in order. */
    static final List<String> PHASES = List.of("detect", "commit", "promote", "publish");

    /** Copies the map. */
    SlotkeeperEvidence {
        phaseNanos = Map.copyOf(phaseNanos);
    }

    /**
     * The observations on the WebSocket stream.
     *
     * @param changes the number of frames after the snapshot
     * @param version the last version
     * @param frameNanos for each kill, the time from the signal to the arrival of the change frame
     * @param faults one sentence for each gap, duplicate or missing frame
     */
    record Stream(int changes, long version, List<Long> frameNanos, List<String> faults) {
        /** Copies the lists. */
        Stream {
            frameNanos = List.copyOf(frameNanos);
            faults = List.copyOf(faults);
        }
    }
}
