package io.slotkeeper.coordinator.topology;

import com.sun.management.UnixOperatingSystemMXBean;
import io.slotkeeper.bus.access.Access;
import io.slotkeeper.coordinator.group.Neighbours;
import io.slotkeeper.coordinator.topology.emulation.ClusterPicture;
import io.slotkeeper.coordinator.topology.emulation.CommandTable;
import io.slotkeeper.coordinator.topology.emulation.Conversation;
import io.slotkeeper.coordinator.topology.emulation.SentinelEvents;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server behind one topology port. Runs on one event loop.
 *
 * <pre>
 * slot map, at every change ──┐
 * node health, every second ──┼→ topology view ─┬→ replies
 * other coordinators ─────────┘                 └→ events for subscribers, when the view has changed
 * </pre>
 */
final class TopologyVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyVerticle.class);
    private static final long LOOK_MILLIS = 1000;
    private static final int MOST_CLIENTS = 10_000;
    /**
     * Clients may use at most a quarter of the file descriptors, because the log and the agent connections also need
     * some.
     */
    private static final int SHARE_OF_FILES = 4;

    private final Address at;
    private final boolean outside;
    private final Access access;
    private final TopologyPort.Sources sources;
    private final ConnectedClients crowd = new ConnectedClients(mostClients());
    private CommandTable commands;
    private Optional<Neighbours> neighbours = Optional.empty();
    private NetServer server;
    private SlotMap map = SlotMap.empty();
    private Observation observation = Observation.NONE;
    private Future<?> looking = Future.succeededFuture();
    private long lookedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS);
    private long lastNumber;
    private Runnable unfollow = () -> {};

    /**
     * Creates the server for one port.
     *
     * @param outside whether the port serves clients that reach nodes at their outside addresses
     */
    TopologyVerticle(Address at, boolean outside, Access access, TopologyPort.Sources sources) {
        this.at = at;
        this.outside = outside;
        this.access = access;
        this.sources = sources;
    }

    @Override
    public Future<?> start() {
        commands = CommandTable.parse(resource("commands.txt"));
        map = sources.publisher().current();
        server = vertx.createNetServer(serverOptions()).connectHandler(this::connected);
        return server.listen(at.port(), at.host()).onSuccess(listening -> {
            unfollow = sources.publisher()
                    .follow(() -> context.runOnContext(
                            v -> changed(sources.publisher().current(), observation)));
            changed(sources.publisher().current(), observation);
            if (!outside) {
                // The outside addresses of the other coordinators are unknown, so only the inside port lists them.
                neighbours = Optional.of(new Neighbours(
                        vertx,
                        sources.lines(),
                        AddressNames.TOPOLOGY,
                        sources.operations().id(),
                        new Address(sources.reachedAt(), at.port())));
                neighbours.get().start();
            }
            vertx.setPeriodic(LOOK_MILLIS, tick -> {
                if (crowd.size() > 0) {
                    look();
                }
            });
        });
    }

    private static String resource(String name) {
        try (InputStream in = TopologyVerticle.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NetServerOptions serverOptions() {
        NetServerOptions options = new NetServerOptions();
        options.setTcpNoDelay(true).setTcpKeepAlive(true);
        access.secure(options);
        return options;
    }

    private static int mostClients() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? (int) Math.min(MOST_CLIENTS, Math.max(1, system.getMaxFileDescriptorCount() / SHARE_OF_FILES))
                : MOST_CLIENTS;
    }

    // --- clients -------------------------------------------------------------------------------------------------

    private void connected(NetSocket socket) {
        socket.pause();
        Address here =
                new Address(socket.localAddress().host(), socket.localAddress().port());
        Conversation conversation =
                new Conversation(++lastNumber, commands, new Passwords(access, socket.remoteAddress()));
        Client client = new Client(socket, conversation, () -> picture(map, observation, here, socket.isSsl()));
        client.onHeard(() -> crowd.heard(client));
        crowd.add(client);
        socket.closeHandler(closed -> crowd.remove(client));
        socket.exceptionHandler(e -> LOG.debug("The topology connection of {} failed: {}", socket.remoteAddress(), e.toString()));
        // Refresh first, so that the client's first reply is not older than what other clients get.
        look().onComplete(looked -> client.listen());
    }

    private ClusterPicture picture(SlotMap of, Observation seen, Address here, boolean encrypted) {
        List<Address> others = neighbours.map(Neighbours::addresses).orElse(List.of());
        return new ClusterPicture(of, seen.down(), seen.serverVersion(), here, others, outside, encrypted);
    }

    // --- topology state ------------------------------------------------------------------------------------------

    /** Refreshes the node health, unless a refresh has just run or is in progress. */
    private Future<?> look() {
        if (looking.isComplete() && System.nanoTime() - lookedNanos > TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS) / 2) {
            lookedNanos = System.nanoTime();
            looking = sources.operations().overview().onSuccess(overview -> changed(map, Observation.of(overview)));
        }
        return looking;
    }

    private void changed(SlotMap nextMap, Observation next) {
        ClusterPicture before = picture(map, observation, at, false);
        map = nextMap;
        observation = next;
        List<Client> subscribers = crowd.subscribers();
        if (!subscribers.isEmpty()) {
            SentinelEvents.between(before, picture(map, observation, at, false))
                    .forEach(event -> subscribers.forEach(client -> client.tell(event)));
        }
    }

    @Override
    public Future<?> stop() {
        unfollow.run();
        neighbours.ifPresent(Neighbours::stop);
        crowd.disperse();
        access.close();
        return server.close();
    }
}
