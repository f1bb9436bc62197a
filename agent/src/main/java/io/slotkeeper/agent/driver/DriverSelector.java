package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.driver.NodeDriver.CommandHandler;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ServerMode;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.NodeProblem;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;

/**
 * Selects the driver for the mode in which the server runs.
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
public final class DriverSelector implements ServerMode {
    private final AgentOptions options;
    private final NodeWatch node;
    private final NodeDriver cluster;
    private final NodeDriver standalone;
    private boolean isStandalone;
    private boolean seenInClusterMode;

    /** Creates the node's watch and both drivers, without connecting. */
    public DriverSelector(
            Vertx vertx,
            AgentOptions options,
            NodeWatch.Listener listener,
            Function<NodeWatch, NodeDriver> cluster,
            Function<NodeWatch, NodeDriver> standalone) {
        this.options = options;
        this.node = new NodeWatch(vertx, options, this, listener);
        this.cluster = cluster.apply(node);
        this.standalone = standalone.apply(node);
        this.isStandalone = options.group().isPresent();
    }

    public boolean isStandalone() {
        return isStandalone;
    }

    public NodeDriver selected() {
        return isStandalone ? standalone : cluster;
    }

    @Override
    public boolean trySwitch(NodeProblem problem) {
        boolean switches = isStandalone
                ? problem == NodeProblem.CLUSTER_ENABLED
                        && options.group().isEmpty()
                        && !node.settings().isManaged()
                : problem == NodeProblem.CLUSTER_DISABLED && !seenInClusterMode;
        if (switches) {
            selected().stop();
            isStandalone = !isStandalone;
        }
        return switches;
    }

    /** Returns the node. The caller starts and stops it. */
    public NodeWatch node() {
        return node;
    }

    @Override
    public TopologyProbe newProbe() {
        return selected().newProbe();
    }

    @Override
    public List<RedisRequest> fence() {
        return selected().fence();
    }

    /** Creates the handler of the commands that depend on the mode; see {@link NodeDriver#newHandler}. */
    public CommandHandler newHandler(WritePause pause, NodeCommands unfenced) {
        CommandHandler ofCluster = cluster.newHandler(pause, unfenced);
        CommandHandler ofStandalone = standalone.newHandler(pause, unfenced);
        return (command, validity) -> (isStandalone ? ofStandalone : ofCluster).handle(command, validity);
    }

    public void onState(NodeState state) {
        seenInClusterMode |= !isStandalone && state.nodeState().isPresent();
        selected().onState(state);
    }
}
