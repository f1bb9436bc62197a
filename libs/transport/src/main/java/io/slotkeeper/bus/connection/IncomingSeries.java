package io.slotkeeper.bus.connection;

import io.slotkeeper.core.protocol.AgentScope;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps a separate handler for each {@link Series} on each connection, until that connection closes. Runs on the
 * context of the {@link MessageRouter}.
 */
final class IncomingSeries {
    private final Map<String, Function<Optional<AgentScope>, MessageHandler>> byAddress = new HashMap<>();
    private final Map<ControlConnection, Map<Long, MessageHandler>> byConnection = new HashMap<>();

    /**
     * Returns the marker address that a process serves to announce that it accepts deltas at the given address. No
     * message is sent to the marker address.
     */
    static String deltaMarker(String address) {
        return address + ".brief";
    }

    void subscribe(String address, Function<Optional<AgentScope>, MessageHandler> listeners) {
        byAddress.put(address, listeners);
    }

    /**
     * Returns the handler for a message. Returns empty if the message belongs to no series, or if its address was
     * subscribed for single messages only.
     */
    Optional<MessageHandler> handlerFor(ControlConnection connection, ControlFrame message) {
        Function<Optional<AgentScope>, MessageHandler> listeners =
                message.number() == 0 ? null : byAddress.get(message.address());
        if (listeners == null) {
            return Optional.empty();
        }
        return Optional.of(byConnection
                .computeIfAbsent(connection, first -> new HashMap<>())
                .computeIfAbsent(message.number(), first -> listeners.apply(connection.scope())));
    }

    void onClosed(ControlConnection connection) {
        byConnection.remove(connection);
    }
}
