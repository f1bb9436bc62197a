package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.report.Distribution;

/**
 * The result of one method of transferring keys.
 *
 * @param name the name of the method
 * @param seconds the duration of the transfer
 * @param keys the number of transferred keys
 * @param idle the client latencies before the transfer
 * @param busy the latencies of requests sent during the transfer
 * @param wrong the number of keys that are missing or different afterwards
 */
record Variant(String name, double seconds, long keys, Distribution idle, Distribution busy, long wrong) {
    double keysPerSecond() {
        return keys / seconds;
    }
}
