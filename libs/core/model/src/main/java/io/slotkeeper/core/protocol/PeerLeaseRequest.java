package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.AddedField;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Objects;
import java.util.Optional;

/**
 * A request for a peer lease. The agent of a primary asks the agent of a replica to refuse all promotions for a limited
 * time.
 *
 * @param round identifies the request; the reply repeats it
 * @param node the replica whose agent is asked
 * @param primary the primary that needs the lease to keep accepting writes
 * @param runId the run ID of the primary
 * @param timing determines the duration: the peer lease lasts for {@link LeaseTiming#expiredAfterNanos()} after the
 *     request is read
 * @param election the {@link FencingToken} of the newest election for which the primary's data is authoritative. Only a fenced
 *     or paused primary sends it, because no other primary can have been replaced
 * @param restart also sent by a fenced primary that started from a file which does not record its last offset
 */
public record PeerLeaseRequest(
        long round,
        NodeId node,
        NodeId primary,
        String runId,
        LeaseTiming timing,
        @AddedField Optional<Long> election,
        @AddedField Optional<Restart> restart)
        implements WireMessage {

    /**
     * The data with which a primary restarted.
     *
     * @param replicationId the replication id that the new process has started
     * @param replicationHistory the {@link ReplicationHistory#text} stored in the file that the process loaded
     */
    public record Restart(String replicationId, String replicationHistory) {}

    public PeerLeaseRequest {
        Objects.requireNonNull(node);
        Objects.requireNonNull(primary);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(timing);
        if (election.isEmpty() && restart.isPresent()) {
            throw new IllegalArgumentException("only a fenced primary reports its restart");
        }
    }

    /** Creates the request of a primary that is serving. */
    public PeerLeaseRequest(long round, NodeId node, NodeId primary, String runId, LeaseTiming timing) {
        this(round, node, primary, runId, timing, Optional.empty(), Optional.empty());
    }

    /** Returns the same request with another ID of the primary. */
    public PeerLeaseRequest withPrimary(NodeId id) {
        return new PeerLeaseRequest(round, node, id, runId, timing, election, restart);
    }

    /**
     * Decodes a request.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid request in this format
     */
    public static PeerLeaseRequest decode(byte[] bytes) {
        return WireFormat.decode(bytes, "peer lease request", PeerLeaseRequest.class);
    }
}
