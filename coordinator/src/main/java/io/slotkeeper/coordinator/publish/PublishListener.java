package io.slotkeeper.coordinator.publish;

/** Receives the time that publishing a change took. */
@FunctionalInterface
public interface PublishListener {
    /**
     * Called when a change has been written to the socket of every subscriber that keeps up. Called on an event loop,
     * once per change and in any order. Must not block.
     *
     * @param version the version of the slot map
     * @param micros the time from the call of {@link SlotMapPublisher#published} to the last socket write, in
     *     microseconds
     */
    void published(long version, long micros);
}
