package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.report.Distribution;

/**
 * What became of one way to bring keys somewhere.
 *
 * @param name of it
 * @param seconds from its beginning to its end
 * @param keys that were brought
 * @param idle latencies of the clients before
 * @param busy latencies of requests that were sent meanwhile
 * @param wrong keys that are missing or different afterwards
 */
record Variant(String name, double seconds, long keys, Distribution idle, Distribution busy, long wrong) {
    double keysPerSecond() {
        return keys / seconds;
    }
}
