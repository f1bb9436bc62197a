package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Address;
import java.util.Objects;
import java.util.Optional;

/**
 * The {@link Heartbeat} section with the address at which clients outside reach the node.
 *
 * @param agent stable name of the agent
 * @param address absent when that is the node's own address
 */
public record OutsideReport(String agent, Optional<Address> address) {
    private static final int FORMAT = 1;

    public OutsideReport {
        Objects.requireNonNull(agent);
        Objects.requireNonNull(address);
    }

    public byte[] encode() {
        return WireFormat.encode(FORMAT, this);
    }

    /**
     * Decodes a report.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are no report of this format
     */
    public static OutsideReport decode(byte[] bytes) {
        return WireFormat.decode(bytes, FORMAT, "report of an outside address", OutsideReport.class);
    }
}
