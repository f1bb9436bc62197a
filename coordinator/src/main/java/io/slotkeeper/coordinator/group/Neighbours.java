package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.map.Address;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the addresses of one service on the other coordinators. Each coordinator periodically announces its own
 * address. Thread-safe.
 */
public final class Neighbours {
    private static final Logger LOG = LoggerFactory.getLogger(Neighbours.class);
    private static final long TELL_MILLIS = 2000;
    private static final long LATELY_NANOS = TimeUnit.MILLISECONDS.toNanos(TELL_MILLIS * 3 / 2);
    private static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<String, Heard> heard = new ConcurrentSkipListMap<>();
    private final Vertx vertx;
    private final Lines lines;
    private final String messages;
    private final String id;
    private final Address own;
    private Lines.Registration registration;
    private long timer;

    private record Heard(Address address, long nanos) {
        boolean counts() {
            return System.nanoTime() - nanos <= FORGOTTEN_NANOS;
        }
    }

    /**
     * Creates the tracker without starting it.
     *
     * @param messages the message address for the announcements
     * @param id the ID of this coordinator
     * @param own the address at which clients reach this coordinator
     */
    public Neighbours(Vertx vertx, Lines lines, String messages, String id, Address own) {
        this.vertx = vertx;
        this.lines = lines;
        this.messages = messages;
        this.id = id;
        this.own = own;
    }

    /** Starts sending and receiving announcements. */
    public void start() {
        registration = lines.hear(messages, this::received);
        byte[] message = new BinaryOutput()
                .putText(id)
                .putText(own.host())
                .putInt(own.port())
                .toByteArray();
        timer = vertx.setPeriodic(1, TELL_MILLIS, tick -> lines.send(messages, message));
    }

    private void received(byte[] message) {
        try {
            BinaryInput in = new BinaryInput(message);
            // Trailing bytes are ignored, because a later release may append fields.
            String from = in.getText();
            Address address = new Address(in.getText(), in.getInt());
            if (!from.equals(id)) {
                heard.put(from, new Heard(address, System.nanoTime()));
            }
        } catch (MalformedEncodingException e) {
            LOG.warn("Ignored a malformed address announcement from a coordinator: {}", e.getMessage());
        }
    }

    /** Returns the addresses of the other coordinators, sorted by coordinator ID. */
    public List<Address> addresses() {
        return heard.values().stream().filter(Heard::counts).map(Heard::address).toList();
    }

    /** Returns the port of a coordinator, unless its announcement has expired. */
    OptionalInt port(String coordinator) {
        Heard one = heard.get(coordinator);
        return one != null && one.counts() ? OptionalInt.of(one.address().port()) : OptionalInt.empty();
    }

    /** Returns whether the coordinator's latest announcement is recent. */
    boolean isHeard(String coordinator) {
        Heard one = heard.get(coordinator);
        return one != null && System.nanoTime() - one.nanos() <= LATELY_NANOS;
    }

    public void stop() {
        registration.end();
        vertx.cancelTimer(timer);
    }
}
