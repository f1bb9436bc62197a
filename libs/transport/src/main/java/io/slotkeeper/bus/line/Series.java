package io.slotkeeper.bus.line;

import java.util.function.Supplier;

/**
 * Messages of one sender to one address, most of which say little that the one before has not. They go to everybody who hears the address, as
 * those of {@link Lines#send} do, and may be lost as those may. For one thread at a time.
 */
public interface Series {
    /** Sends a message that stands for itself. */
    void send(byte[] whole);

    /**
     * Sends a message that has a brief form, which only a reader of the previous message understands.
     *
     * @param brief for those who {@link Lines#hearSeries hear series} and were sent the previous message
     * @param whole for all others; may be called on another thread
     */
    void repeat(byte[] brief, Supplier<byte[]> whole);

    /** Returns a new series to the same address that skips the processes that serve another one. */
    Series unlessServed(String successor);
}
