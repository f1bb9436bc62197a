package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.connection.ControlFrame.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A sequence of messages from one sender to one address, in which most messages differ little from the previous one.
 * Like messages of {@link MessageTransport#send}, they go to all subscribers and may be lost. Not thread-safe.
 *
 * <p>A connection preserves order and does not lose a frame that it has accepted. So once a full message is written,
 * the receiver is certain to read it before any later delta.
 */
public final class Series {

    private final MessageRouter router;
    private final String address;
    private final String deltaMarker;
    private final long number;
    /** The connections that accepted the previous message and whose remote process can read deltas. */
    private List<ControlConnection> upToDate = List.of();

    /** @param number the series ID, which is unique within this process and not 0 */
    Series(MessageRouter router, String address, long number) {
        this.router = router;
        this.address = address;
        this.deltaMarker = deltaMarker(address);
        this.number = number;
    }

    /**
     * Returns the marker address that a process serves to announce that it accepts deltas at the given address. No
     * message is sent to the marker address.
     */
    static String deltaMarker(String address) {
        return address + ".brief";
    }

    /** Sends a full, self-contained message. */
    public void send(byte[] full) {
        router.onContext(() -> write(Optional.empty(), () -> full));
    }

    /**
     * Sends a message as a delta where possible. Only a receiver of the previous message can decode the delta.
     *
     * @param delta the delta, for receivers that use {@link MessageTransport#subscribeSeries} and were sent the previous message
     * @param full supplies the full message for all other receivers; may be called on another thread
     */
    public void sendDelta(byte[] delta, Supplier<byte[]> full) {
        router.onContext(() -> write(Optional.of(delta), full));
    }

    private void write(Optional<byte[]> delta, Supplier<byte[]> full) {
        router.deliverLocally(address, full);
        List<ControlConnection> deltaReceivers = new ArrayList<>();
        List<ControlConnection> fullReceivers = new ArrayList<>();
        for (ControlConnection connection : router.connectionsTo(address)) {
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
