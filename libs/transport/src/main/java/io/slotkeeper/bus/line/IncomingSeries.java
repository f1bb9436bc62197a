package io.slotkeeper.bus.line;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps a separate handler for each {@link Series} on each connection, until that connection closes. Runs on the
 * context of the {@link Switchboard}.
 */
final class IncomingSeries {
    private final Map<String, Supplier<Extension>> byAddress = new HashMap<>();
    private final Map<Line, Map<Long, Extension>> byLine = new HashMap<>();

    /**
     * Returns the marker address that a process serves to announce that it accepts deltas at the given address. No
     * message is sent to the marker address.
     */
    static String sign(String address) {
        return address + ".brief";
    }

    void hear(String address, Supplier<Extension> listeners) {
        byAddress.put(address, listeners);
    }

    /**
     * Returns the handler for a message. Returns empty if the message belongs to no series, or if its address was
     * subscribed for single messages only.
     */
    Optional<Extension> listenerOf(Line line, LineFrame message) {
        Supplier<Extension> listeners = message.number() == 0 ? null : byAddress.get(message.address());
        if (listeners == null) {
            return Optional.empty();
        }
        return Optional.of(byLine.computeIfAbsent(line, first -> new HashMap<>())
                .computeIfAbsent(message.number(), first -> listeners.get()));
    }

    void closed(Line line) {
        byLine.remove(line);
    }
}
