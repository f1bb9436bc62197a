package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Address;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link Heartbeat} section with the node's external address (the agent's {@code --outside} flag), which clients
 * outside the cluster's network use.
 *
 * @param agent the stable name of the agent
 * @param address the external address; absent if the node has only its own address
 */
public record ExternalAddressReport(String agent, Optional<Address> address) implements WireMessage {

    public ExternalAddressReport {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(address);
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid report in this format
     */
    public static ExternalAddressReport decode(byte[] bytes) {
        return WireFormat.decode(bytes, "external address report", ExternalAddressReport.class);
    }
}
