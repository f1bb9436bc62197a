package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * The reply of a replica's agent to an {@link PeerLeaseRequest}.
 *
 * @param round the round of the request
 * @param node the replica that the request was for
 * @param granted true if the peer lease is granted: the agent refuses promotions for the requested duration
 * @param text the reason for a refusal; empty if the peer lease is granted
 */
public record PeerLeaseReply(long round, NodeId node, boolean granted, String text) implements WireMessage {

    public PeerLeaseReply {
        Objects.requireNonNull(node);
        Objects.requireNonNull(text);
    }

    /**
     * Decodes a reply.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid reply in this format
     */
    public static PeerLeaseReply decode(byte[] bytes) {
        return WireFormat.decode(bytes, "peer lease reply", PeerLeaseReply.class);
    }
}
