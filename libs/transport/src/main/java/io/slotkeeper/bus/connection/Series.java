package io.slotkeeper.bus.connection;

import java.util.function.Supplier;

/**
 * A sequence of messages from one sender to one address, in which most messages differ little from the previous one.
 * Like messages of {@link Lines#send}, they go to all subscribers and may be lost. Not thread-safe.
 */
public interface Series {
    /** Sends a full, self-contained message. */
    void send(byte[] full);

    /**
     * Sends a message as a delta where possible. Only a receiver of the previous message can decode the delta.
     *
     * @param delta the delta, for receivers that use {@link Lines#subscribeSeries} and were sent the previous message
     * @param full supplies the full message for all other receivers; may be called on another thread
     */
    void sendDelta(byte[] delta, Supplier<byte[]> full);
}
