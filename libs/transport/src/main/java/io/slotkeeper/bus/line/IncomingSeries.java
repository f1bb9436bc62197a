package io.slotkeeper.bus.line;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A listener for each {@link Series} that comes over a line; it ends with that line. All on the context of the {@link Switchboard}. */
final class IncomingSeries {
    private final Map<String, Supplier<Extension>> byAddress = new HashMap<>();
    private final Map<Line, Map<Long, Extension>> byLine = new HashMap<>();

    /** What a process serves beside an address, to say that it reads brief messages there. Nothing is sent to it. */
    static String sign(String address) {
        return address + ".brief";
    }

    void hear(String address, Supplier<Extension> listeners) {
        byAddress.put(address, listeners);
    }

    /** Empty for a message that is of no series, or of one that is heard as single messages. */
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
