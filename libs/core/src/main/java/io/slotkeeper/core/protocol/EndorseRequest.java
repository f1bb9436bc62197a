package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.Addition;
import io.slotkeeper.core.map.NodeId;
import java.util.Objects;
import java.util.Optional;

/**
 * "Promise to refuse any promotion for a while": from a primary's agent to a replica's.
 *
 * @param round names the question; the answer repeats it
 * @param node the replica that is asked about
 * @param primary the node that wants to go on
 * @param runId its process
 * @param timing how long the promise is to last: {@link LeaseTiming#elsewhereNanos()} after the request was read
 * @param election {@link Rank} of the newest election after which its data counted. Only one that is fenced says it: no other can have been
 *     replaced, and the agents of earlier releases cannot read it
 * @param restart said besides by one that has started from a file which does not tell where it ends
 */
public record EndorseRequest(
        long round,
        NodeId node,
        NodeId primary,
        String runId,
        LeaseTiming timing,
        @Addition Optional<Long> election,
        @Addition Optional<Restart> restart) {
    private static final int FORMAT = 1;

    /**
     * What a primary has started with.
     *
     * @param history the one that its process has begun
     * @param lineage {@link Lineage#text} of its file
     */
    public record Restart(String history, String lineage) {}

    public EndorseRequest {
        Objects.requireNonNull(node);
        Objects.requireNonNull(primary);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(timing);
        if (election.isEmpty() && restart.isPresent()) {
            throw new IllegalArgumentException("only a fenced primary tells of its restart");
        }
    }

    /** Of a primary that serves. */
    public EndorseRequest(long round, NodeId node, NodeId primary, String runId, LeaseTiming timing) {
        this(round, node, primary, runId, timing, Optional.empty(), Optional.empty());
    }

    public byte[] encode() {
        return WireFormat.encode(FORMAT, this);
    }

    /**
     * Decodes a request.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are no request of this format
     */
    public static EndorseRequest decode(byte[] bytes) {
        return WireFormat.decode(bytes, FORMAT, "endorsement request", EndorseRequest.class);
    }
}
