package io.slotkeeper.simulation.redis;

import java.util.Optional;

/**
 * The data that the kernel has buffered for a hanging process. The process reads this data first when it resumes, even
 * if the senders have died since.
 */
final class SocketBuffers {
    /** The number of client writes. */
    int writes;
    /** The replication stream from the primary. */
    Optional<FakeReplication.Stream> stream = Optional.empty();
    /** The first claim on the slots of the node or of its primary. */
    Optional<FakeGossip.Claim> claim = Optional.empty();

    void clear() {
        writes = 0;
        stream = Optional.empty();
        claim = Optional.empty();
    }
}
