package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.connection.ControlFrame.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses for each connection whether a {@link Series} sends the delta or the full message. Runs on the context of the
 * {@link MessageRouter}.
 *
 * <p>A connection preserves order and does not lose a frame that it has accepted. So once a full message is written,
 * the receiver is certain to read it before any later delta.
 */
final class OutgoingSeries {
    private final String address;
    private final String deltaMarker;
    private final long number;
    /** The connections that accepted the previous message and whose remote process can read deltas. */
    private List<ControlConnection> upToDate = List.of();

    /**
     * Creates the sending side of a series.
     *
     * @param number the series ID, which is unique within this process and not 0
     */
    OutgoingSeries(String address, long number) {
        this.address = address;
        this.deltaMarker = IncomingSeries.deltaMarker(address);
        this.number = number;
    }

    void write(Collection<ControlConnection> connections, Optional<byte[]> delta, Supplier<byte[]> full) {
        List<ControlConnection> deltaReceivers = new ArrayList<>();
        List<ControlConnection> fullReceivers = new ArrayList<>();
        for (ControlConnection connection : connections) {
            (delta.isPresent() && upToDate.contains(connection) ? deltaReceivers : fullReceivers).add(connection);
        }
        upToDate = new ArrayList<>();
        write(deltaReceivers, delta::orElseThrow);
        write(fullReceivers, full);
    }

    private void write(List<ControlConnection> connections, Supplier<byte[]> body) {
        if (connections.isEmpty()) {
            return;
        }
        byte[] frame = new ControlFrame(Kind.MESSAGE, number, address, body.get()).encode();
        for (ControlConnection connection : connections) {
            if (connection.writeOrDrop(frame) && connection.servedAddresses().contains(deltaMarker)) {
                upToDate.add(connection);
            }
        }
    }
}
