package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.NodeDriver.CommandHandler;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.driver.ShardAddresses;
import io.slotkeeper.agent.driver.WritePause;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.Subscription;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The node driver for a server without cluster mode. */
public final class StandaloneDriver implements NodeDriver {
    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    private final NodeId addressId;
    private final Promotion promotion;
    private final SentinelHellos sentinels = new SentinelHellos();
    private final Subscription hellos;
    private final FencedClients fencedClients;
    private final ShardAddresses addresses;
    private StandaloneProbe probe;

    /** Creates the driver without connecting. */
    public StandaloneDriver(Vertx vertx, AgentOptions options, NodeWatch node, ShardAddresses addresses) {
        this.addresses = addresses;
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.addressId =
                NodeId.ofAddress(options.announced().host(), options.announced().port());
        this.hellos = new Subscription(
                vertx, options, SentinelHellos.CHANNEL, message -> sentinels.onMessage(message, System.nanoTime()));
        this.promotion = new StandalonePromotion(node, this::replication);
        this.fencedClients = new FencedClients(node);
        this.probe = new StandaloneProbe(NodeId.ofAgent(options.name()), addresses);
    }

    @Override
    public TopologyProbe newProbe() {
        probe = new StandaloneProbe(NodeId.ofAgent(options.name()), addresses);
        return probe;
    }

    /** The leader tells every replica to follow the announced address. */
    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return addressId;
    }

    @Override
    public Optional<NodeId> idByIpAddress() {
        return HostNames.SYSTEM.known(options.announced().host()).stream()
                .findFirst()
                .map(ip -> NodeId.ofAddress(
                        ip.getHostAddress(), options.announced().port()))
                .filter(id -> !id.equals(addressId));
    }

    @Override
    public Optional<GroupReport> groupReport() {
        long now = System.nanoTime();
        return Optional.of(new GroupReport(
                options.group().orElse(""),
                sentinels.active(now),
                now - hellos.sinceNanos().orElse(now) >= SentinelHellos.WINDOW_NANOS,
                replication().connectedReplicas(),
                sentinels.choice(now)));
    }

    @Override
    public boolean needsPrimaryAddress() {
        return replication().number("master_sync_in_progress", 0) == 0
                && probe.masterAddress()
                        .filter(upstream ->
                                addresses.isOutdated(upstream, replication().linkUp()))
                        .isPresent();
    }

    @Override
    public boolean usesSetting(String name) {
        return !name.startsWith("cluster-");
    }

    @Override
    public Future<Boolean> canSaveRole() {
        return Future.succeededFuture(true);
    }

    @Override
    public Promotion promotion() {
        return promotion;
    }

    @Override
    public Promotion warmUpPromotion(WatchedNode dryRunNode) {
        return new StandalonePromotion(dryRunNode, this::replication);
    }

    /** A replica ignores {@code min-replicas-to-write}, so it must also be read-only. */
    @Override
    public List<RedisRequest> fence() {
        if (probe.allowsReplicaWrites()) {
            node.settings().remember(StandaloneProbe.READ_ONLY, "no");
        }
        List<RedisRequest> requests = new ArrayList<>(node.settings().fence());
        requests.add(RedisRequest.configSet(StandaloneProbe.READ_ONLY, "yes"));
        return requests;
    }

    @Override
    public CommandHandler newHandler(WritePause pause, NodeCommands unfenced) {
        RedisPing ping = new RedisPing(vertx);
        RoleCommands roles = new RoleCommands(vertx, node, pause, addresses);
        PeerConnections peers = new PeerConnections(vertx, options);
        return (command, validity) -> switch (command.type()) {
            case REPLICATE -> roles.replicate((AgentCommand.Replicate) command, validity);
            case RETIRE -> roles.retire(this::replication, this::fence);
            case LOOK -> probePeer((AgentCommand.ProbeNode) command, ping, peers);
            default ->
                Future.succeededFuture(
                        Outcome.failed("the node runs without cluster mode and has no slots, so it does not support "
                                + command.type()));
        };
    }

    private static Future<Outcome> probePeer(AgentCommand.ProbeNode command, RedisPing ping, PeerConnections peers) {
        Endpoint peer = command.node();
        return ping.withConnectTimeout(command.connectMillis())
                .probeStandalone(peer.host(), peer.port())
                .otherwise(Presence.NO_REPLY)
                .compose(found -> peers.describe(peer, found));
    }

    @Override
    public void onState(NodeState state) {
        if (state.process() == ProcessState.UP && node.isViewFresh()) {
            hellos.open();
        }
        fencedClients.onState();
    }

    @Override
    public void stop() {
        hellos.close();
    }

    private InfoReply replication() {
        return probe.replication();
    }
}
