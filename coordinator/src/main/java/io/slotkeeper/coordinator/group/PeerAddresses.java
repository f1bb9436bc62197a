package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.map.Address;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the addresses of one service on the other coordinators. Each coordinator periodically announces its own
 * address. Thread-safe.
 */
public final class PeerAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    private static final long ANNOUNCE_MILLIS = 2000;
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(ANNOUNCE_MILLIS * 3 / 2);
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<String, AddressEntry> announcements = new ConcurrentSkipListMap<>();
    private final Vertx vertx;
    private final String id;
    private final MessageTransport.Registration registration;
    private final long timer;

    private record AddressEntry(Address address, long nanos) {
        boolean isValid() {
            return System.nanoTime() - nanos <= EXPIRY_NANOS;
        }
    }

    /**
     * Starts sending and receiving announcements.
     *
     * @param topic the message address for the announcements
     * @param id the ID of this coordinator
     * @param own the address at which clients reach this coordinator
     */
    public PeerAddresses(Vertx vertx, MessageTransport transport, String topic, String id, Address own) {
        this.vertx = vertx;
        this.id = id;

        registration = transport.subscribe(topic, this::received);
        byte[] message = new BinaryOutput()
                .putText(id)
                .putText(own.host())
                .putInt(own.port())
                .toByteArray();
        timer = vertx.setPeriodic(1, ANNOUNCE_MILLIS, tick -> transport.send(topic, message));
    }

    private void received(byte[] message) {
        try {
            BinaryInput in = new BinaryInput(message);
            // Trailing bytes are ignored, because a later release may append fields.
            String from = in.getText();
            Address address = new Address(in.getText(), in.getInt());
            if (!from.equals(id)) {
                announcements.put(from, new AddressEntry(address, System.nanoTime()));
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Ignored a malformed address announcement from a coordinator: {}", e.getMessage());
        }
    }

    /** Returns the addresses of the other coordinators, sorted by coordinator ID. */
    public List<Address> addresses() {
        return announcements.values().stream()
                .filter(AddressEntry::isValid)
                .map(AddressEntry::address)
                .toList();
    }

    /** Returns the port of a coordinator, unless its announcement has expired. */
    Optional<Integer> port(String coordinator) {
        return Optional.ofNullable(announcements.get(coordinator))
                .filter(AddressEntry::isValid)
                .map(entry -> entry.address().port());
    }

    /** Returns whether the coordinator's latest announcement is recent. */
    boolean hasAnnouncedRecently(String coordinator) {
        AddressEntry announcement = announcements.get(coordinator);
        return announcement != null && System.nanoTime() - announcement.nanos() <= RECENT_NANOS;
    }

    public void stop() {
        registration.cancel();
        vertx.cancelTimer(timer);
    }
}
