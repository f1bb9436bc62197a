package io.slotkeeper.bench.stream;

/**
 * The delivery times of one change, in nanoseconds from the creation of its record.
 *
 * @param first the time to the first subscriber
 * @param median the time to the median subscriber
 * @param last the time to the last subscriber
 */
record DeliveryTimes(long first, long median, long last) {}
