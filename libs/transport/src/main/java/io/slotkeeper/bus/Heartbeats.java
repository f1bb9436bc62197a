package io.slotkeeper.bus;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.Series;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentScope;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.HeartbeatReader;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the {@link Heartbeat}s of an agent to all coordinators.
 * An instance is not thread-safe.
 */
public final class Heartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

    private final Series series;
    private Optional<Heartbeat> previous = Optional.empty();

    /** Creates the sender of one agent. */
    public Heartbeats(MessageTransport transport) {
        this.series = transport.series(AddressNames.HEARTBEATS);
    }

    public void send(Heartbeat heartbeat) {
        previous.ifPresentOrElse(
                before -> series.sendDelta(heartbeat.encodeAfter(before), heartbeat::encode),
                () -> series.send(heartbeat.encode()));
        previous = Optional.of(heartbeat);
    }

    /** Receives the heartbeats of all agents on the caller's context. Malformed messages are logged and dropped. */
    public static void listen(MessageTransport transport, Consumer<Heartbeat> listener) {
        transport.subscribeSeries(AddressNames.HEARTBEATS, scope -> {
            HeartbeatReader reader = new HeartbeatReader();
            Consumer<Heartbeat> checked =
                    scope.map(own -> within(own, listener)).orElse(listener);
            return message -> {
                try {
                    checked.accept(reader.read(message));
                } catch (MalformedEncodingException e) {
                    LOG.warn("Ignored a malformed heartbeat: {}", e.getMessage());
                }
            };
        });
    }

    private static Consumer<Heartbeat> within(AgentScope scope, Consumer<Heartbeat> listener) {
        AtomicBoolean logged = new AtomicBoolean();
        return heartbeat -> {
            if (scope.maySend(heartbeat)) {
                listener.accept(heartbeat);
            } else if (!logged.getAndSet(true)) {
                LOG.warn(
                        "Ignoring the heartbeats of agent {}: its certificate is only for agent {} of group {}.",
                        heartbeat.report().identity().name(),
                        scope.name(),
                        String.join(", ", new TreeSet<>(scope.groups())));
            }
        };
    }
}
