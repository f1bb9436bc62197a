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
     * Sends a message that says what the last one of {@link #send} has said, but for what its brief form holds.
     *
     * @param brief for those who {@link Lines#hearSeries hear series}, and have got a whole message since then
     * @param whole for all others; may be called on another thread
     */
    void repeat(byte[] brief, Supplier<byte[]> whole);
}
