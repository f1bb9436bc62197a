package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerMode;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Delegates to the driver for the mode in which the server runs.
 *
 * <pre>
 * the agent                              the server runs        driver, or problem
 * has a group name                       without cluster mode   standalone
 * has a group name                       in cluster mode        CLUSTER_ENABLED
 * has seen the server in cluster mode    without cluster mode   CLUSTER_DISABLED
 * manages the server as part of a group  in cluster mode        CLUSTER_ENABLED
 * any other                              in either mode         the driver for that mode
 * </pre>
 */
public final class DetectingDriver implements NodeDriver, ServerMode {
    private final AgentOptions options;
    private final NodeSettings settings;
    private final NodeWatch node;
    private final NodeDriver cluster;
    private final NodeDriver standalone;
    private boolean isStandalone;
    private boolean seenInClusterMode;

    /** Creates the node's watch and both drivers, without connecting. */
    public DetectingDriver(
            Vertx vertx,
            AgentOptions options,
            NodeSettings settings,
            NodeWatch.Listener listener,
            Function<NodeWatch, NodeDriver> cluster,
            Function<NodeWatch, NodeDriver> standalone) {
        this.options = options;
        this.settings = settings;
        this.node = new NodeWatch(vertx, options, settings, this, listener);
        this.cluster = cluster.apply(node);
        this.standalone = standalone.apply(node);
        this.isStandalone = options.group().isPresent();
    }

    @Override
    public boolean isStandalone() {
        return isStandalone;
    }

    private NodeDriver selected() {
        return isStandalone ? standalone : cluster;
    }

    @Override
    public boolean trySwitch(NodeProblem problem) {
        boolean switches = isStandalone
                ? problem == NodeProblem.CLUSTER_ENABLED && options.group().isEmpty() && !settings.isManaged()
                : problem == NodeProblem.CLUSTER_DISABLED && !seenInClusterMode;
        if (switches) {
            selected().stop();
            isStandalone = !isStandalone;
        }
        return switches;
    }

    @Override
    public NodeWatch node() {
        return node;
    }

    @Override
    public TopologyProbe newProbe() {
        return selected().newProbe();
    }

    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return selected().idKnownToReplicas(nodeState);
    }

    @Override
    public Optional<NodeId> idByIpAddress() {
        return selected().idByIpAddress();
    }

    @Override
    public boolean needsPrimaryAddress() {
        return selected().needsPrimaryAddress();
    }

    @Override
    public Optional<GroupReport> groupReport() {
        return selected().groupReport();
    }

    @Override
    public boolean usesSetting(String name) {
        return selected().usesSetting(name);
    }

    @Override
    public int busPort() {
        return selected().busPort();
    }

    @Override
    public Future<Boolean> canSaveRole() {
        return selected().canSaveRole();
    }

    @Override
    public Promotion promotion() {
        Promotion ofCluster = cluster.promotion();
        Promotion ofStandalone = standalone.promotion();
        return new SelectedPromotion(() -> isStandalone ? ofStandalone : ofCluster);
    }

    @Override
    public Promotion warmUpPromotion(WatchedNode dryRunNode) {
        return selected().warmUpPromotion(dryRunNode);
    }

    @Override
    public List<RedisRequest> fence() {
        return selected().fence();
    }

    @Override
    public void addHandlers(Registry registry, ClientPause pause, NodeCommands unfenced) {
        Handlers ofCluster = new Handlers();
        Handlers ofStandalone = new Handlers();
        cluster.addHandlers(ofCluster, pause, unfenced);
        standalone.addHandlers(ofStandalone, pause, unfenced);
        for (CommandType type : CommandType.values()) {
            if (ofCluster.has(type) || ofStandalone.has(type)) {
                registry.on(
                        type,
                        AgentCommand.class,
                        (command, validity) -> (isStandalone ? ofStandalone : ofCluster)
                                .handle(command, validity, () -> unsupported(type)));
            }
        }
    }

    private String unsupported(CommandType type) {
        return isStandalone
                ? "the node runs without cluster mode and has no slots, so it does not support " + type
                : "the node runs in cluster mode, so it does not support " + type;
    }

    @Override
    public void onState(NodeState state) {
        seenInClusterMode |= !isStandalone && state.nodeState().isPresent();
        selected().onState(state);
    }

    @Override
    public void stop() {
        selected().stop();
    }

    private record SelectedPromotion(Supplier<Promotion> selected) implements Promotion {
        @Override
        public Future<Optional<String>> prepare(AgentCommand.Promote command) {
            return selected.get().prepare(command);
        }

        @Override
        public Optional<String> obstacle(AgentCommand.Promote command) {
            return selected.get().obstacle(command);
        }

        @Override
        public Future<Outcome> execute(
                AgentCommand.Promote command, PendingTakeovers takeovers, BooleanSupplier stillAllowed) {
            return selected.get().execute(command, takeovers, stillAllowed);
        }
    }
}
