package io.slotkeeper.coordinator.topology;

import com.sun.management.UnixOperatingSystemMXBean;
import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.coordinator.group.PeerAddresses;
import io.slotkeeper.coordinator.topology.emulation.ClientSession;
import io.slotkeeper.coordinator.topology.emulation.CommandTable;
import io.slotkeeper.coordinator.topology.emulation.GroupHealth;
import io.slotkeeper.coordinator.topology.emulation.SentinelEvents;
import io.slotkeeper.coordinator.topology.emulation.SessionBackend;
import io.slotkeeper.coordinator.topology.emulation.TopologyView;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.MapStanding;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 *
 * <p>Clients of groups choose their replicas from the node health, so it is refreshed more often for groups, and after
 * every change of the map.
 */
final class TopologyVerticle extends VerticleBase implements SessionBackend {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyVerticle.class);
    private static final long REFRESH_MILLIS = 1000;
    private static final long GROUP_REFRESH_MILLIS = 200;
    private static final int MAX_CLIENTS = 10_000;
    /**
     * Clients may use at most a quarter of the file descriptors, because the log and the agent connections also need
     * some.
     */
    private static final int FILE_DESCRIPTOR_DIVISOR = 4;

    private static final long LOOKUP_RETRY_MILLIS = 2000;

    /** Limits the memory of {@link #handshakeRefusals}. */
    private static final int MAX_REFUSED_HOSTS = 10_000;

    private final Address address;
    private final boolean outside;
    private final PortAccess access;
    private final TopologyPort.Sources sources;
    private final ConnectedClients clients = new ConnectedClients(maxClients());
    private final ServerTracker servers = new ServerTracker();
    private final long startedNanos = System.nanoTime();

    /** The nodes whose lookups the leader has not recorded yet. */
    private final Set<NodeId> unrecorded = new HashSet<>();

    /** By host, the number of handshakes that must fail. */
    private final Map<String, Integer> handshakeRefusals = new HashMap<>();

    private CommandTable commands;
    private Optional<PeerAddresses> peerAddresses = Optional.empty();
    private NetServer server;
    private SlotMap map = SlotMap.empty();
    private String serverVersion = ServerTracker.DEFAULT_VERSION;
    private Set<NodeId> reportedDown = Set.of();
    private GroupHealth groups = GroupHealth.NONE;

    /**
     * Whether the slot map has ever listed a node as down. Until then, the agents' reports are used for a cluster. Unlike the map, they also
     * change while there is no leader.
     */
    private boolean mapListsDownNodes;

    /** The view that subscribers have received the events for. */
    private TopologyView announced;

    private Future<?> refreshing = Future.succeededFuture();
    private long refreshedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(REFRESH_MILLIS);
    private long lastClientId;
    private final List<Runnable> unsubscribes = new ArrayList<>();

    /**
     * Creates the server for one port.
     *
     * @param outside whether the port serves clients that reach nodes at their outside addresses
     */
    TopologyVerticle(Address address, boolean outside, PortAccess access, TopologyPort.Sources sources) {
        this.address = address;
        this.outside = outside;
        this.access = access;
        this.sources = sources;
    }

    @Override
    public Future<?> start() throws IOException {
        try (InputStream in = TopologyVerticle.class.getResourceAsStream("commands.txt")) {
            commands = CommandTable.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        changed(sources.publisher().current());
        NetServerOptions options = new NetServerOptions().setTcpNoDelay(true).setTcpKeepAlive(true);
        access.port().secure(options);
        server = vertx.createNetServer(options).connectHandler(this::connected);
        return server.listen(address.port(), address.host()).onSuccess(listening -> {
            unsubscribes.add(sources.publisher().addChangeListener(() -> {
                // Read the map on the publishing thread: a skipped version would lose the events of a failover.
                SlotMap published = sources.publisher().current();
                context.runOnContext(v -> mapChanged(published));
            }));
            // A subscriber would wait for a +switch-master that this coordinator cannot send.
            unsubscribes.add(sources.publisher()
                    .addWithholdListener(() ->
                            context.runOnContext(v -> clients.subscribers().forEach(TopologyConnection::close))));
            changed(sources.publisher().current());
            if (!outside) {
                // The outside addresses of the other coordinators are unknown, so only the inside port lists them.
                peerAddresses = Optional.of(new PeerAddresses(
                        vertx,
                        sources.transport(),
                        AddressNames.TOPOLOGY,
                        sources.operations().id(),
                        advertisedAddress()));
            }
            vertx.setPeriodic(REFRESH_MILLIS, tick -> {
                if (clients.size() > 0) {
                    refresh();
                }
            });
            vertx.setPeriodic(GROUP_REFRESH_MILLIS, tick -> refreshGroups());
        });
    }

    private static int maxClients() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? Math.clamp(system.getMaxFileDescriptorCount() / FILE_DESCRIPTOR_DIVISOR, 1, MAX_CLIENTS)
                : MAX_CLIENTS;
    }

    // --- clients -------------------------------------------------------------------------------------------------

    private void connected(NetSocket socket) {
        socket.pause();
        Address here =
                new Address(socket.localAddress().host(), socket.localAddress().port());
        ClientSession session = new ClientSession(
                ++lastClientId,
                socket.remoteAddress().host(),
                commands,
                access.authenticator(socket.remoteAddress()),
                this);
        TopologyConnection client =
                new TopologyConnection(socket, session, () -> topologyView(here, socket.isSsl()), clients::markActive);
        clients.add(client);
        socket.closeHandler(closed -> clients.remove(client));
        socket.exceptionHandler(
                e -> LOG.debug("The topology connection of {} failed: {}", socket.remoteAddress(), e.toString()));
        // Refresh first, so that the client's first reply is not older than what other clients get.
        refresh().onComplete(refreshed -> client.listen());
    }

    private TopologyView topologyView(Address here, boolean encrypted) {
        List<Address> others = peerAddresses.map(PeerAddresses::addresses).orElse(List.of());
        return new TopologyView(
                map,
                mapListsDownNodes || map.isStandalone() ? map.downNodes() : reportedDown,
                serverVersion,
                here,
                others,
                outside,
                encrypted,
                map.isStandalone() ? groups : GroupHealth.NONE);
    }

    // --- what sessions need --------------------------------------------------------------------------------------

    @Override
    public Address advertisedAddress() {
        return new Address(sources.advertisedHost(), address.port());
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Duration uptime() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    @Override
    public int connectedClients() {
        return clients.size();
    }

    @Override
    public MapStanding standing() {
        return sources.publisher().standing();
    }

    @Override
    public void refuseNextHandshake(String host) {
        if (handshakeRefusals.size() < MAX_REFUSED_HOSTS) {
            handshakeRefusals.merge(host, 1, Integer::sum);
        }
    }

    @Override
    public boolean takeHandshakeRefusal(String host) {
        if (standing().outdated().isEmpty()) {
            handshakeRefusals.clear();
        }
        boolean due = handshakeRefusals.containsKey(host);
        handshakeRefusals.computeIfPresent(host, (same, count) -> count > 1 ? count - 1 : null);
        return due;
    }

    /** Reports the lookup in the background, because clients must find their primary even without a leader. */
    @Override
    public void onSentinelLookup(Node primary) {
        if (unrecorded.add(primary.id())) {
            report(primary.id());
        }
    }

    /** Retries until the leader has recorded the lookup, because the client may never ask again. */
    private void report(NodeId node) {
        if (sources.operations().state().sentinelTargets().contains(node)
                || !sources.operations().state().nodes().containsKey(node)) {
            unrecorded.remove(node);
            return;
        }
        sources.operations().submit(new MaintenanceRequest.SentinelLookup(node)).onComplete(answer -> {
            if (answer.result() instanceof MaintenanceResult.Done) {
                unrecorded.remove(node);
            } else {
                LOG.debug("The leader has not recorded the Sentinel lookup of node {}: {}", node, answer);
                vertx.setTimer(LOOKUP_RETRY_MILLIS, timer -> report(node));
            }
        });
    }

    @Override
    public Future<PromotionResult> switchOver(Caller caller, String shard) {
        return caller.submit(
                sources.operations(),
                new PromotionRequest(
                        ElectionKind.SWITCHOVER, shard, Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS));
    }

    // --- topology state ------------------------------------------------------------------------------------------

    /** Refreshes the node health, unless a refresh has just run or is in progress. */
    private Future<?> refresh() {
        return refreshIfOlderThan((map.isStandalone() ? GROUP_REFRESH_MILLIS : REFRESH_MILLIS) / 2);
    }

    private Future<?> refreshIfOlderThan(long millis) {
        if (refreshing.isComplete() && System.nanoTime() - refreshedNanos >= TimeUnit.MILLISECONDS.toNanos(millis)) {
            refreshedNanos = System.nanoTime();
            refreshing = sources.operations().overview().onSuccess(overview -> {
                groups = new GroupHealth(
                        servers.update(overview.nodes(), System.nanoTime()),
                        sources.operations().voterCount(),
                        sources.publisher().hasLeaderContact());
                serverVersion = ServerTracker.oldestVersion(overview.nodes());
                reportedDown = ServerTracker.downNodes(overview.nodes());
                changed(map);
            });
        }
        return refreshing;
    }

    private void refreshGroups() {
        if (map.isStandalone() && clients.size() > 0) {
            refreshIfOlderThan(0);
        }
    }

    private void mapChanged(SlotMap next) {
        changed(next);
        refreshGroups();
    }

    private void changed(SlotMap nextMap) {
        TopologyView before = announced;
        map = nextMap;
        mapListsDownNodes |= !map.downNodes().isEmpty();
        announced = topologyView(address, false);
        List<TopologyConnection> subscribers = clients.subscribers();
        if (!subscribers.isEmpty()) {
            SentinelEvents.between(before, announced)
                    .forEach(event -> subscribers.forEach(client -> client.sendEvent(event)));
        }
    }

    @Override
    public Future<?> stop() {
        unsubscribes.forEach(Runnable::run);
        peerAddresses.ifPresent(PeerAddresses::stop);
        clients.closeAll();
        access.close();
        return server.close();
    }
}
