package io.slotkeeper.simulation.redis;

import java.util.Optional;

/** What the kernel has taken in for a process that hangs. It reads that first when it goes on, also when the senders have died since. */
final class SocketBuffers {
    /** Of clients. */
    int writes;
    /** Of its primary. */
    Optional<FakeReplication.Stream> stream = Optional.empty();
    /** The first claim to its slots, or to its primary's. */
    Optional<FakeGossip.Claim> claim = Optional.empty();

    void clear() {
        writes = 0;
        stream = Optional.empty();
        claim = Optional.empty();
    }
}
