package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * The agent's operations that depend on the server's mode: probe, identity, promote, follow and fence. Command guards,
 * leases, peer leases, the wait for the replication stream and the sync guard are shared by all modes. The leader's
 * counterpart is {@link io.slotkeeper.core.driver.ShardDriver}.
 *
 * <p>A driver serves one node, on the agent's event loop. Its futures fail with {@link NodeLostException} if the
 * connection is lost.
 */
public interface NodeDriver {

    /** Creates the probe for this mode. */
    TopologyProbe newProbe();

    /** Returns the ID by which the node's replicas report it as their primary. Peer lease requests carry this ID. */
    NodeId idKnownToReplicas(ReportedNodeState nodeState);

    /** Returns the ID that a replica reports while its agent knows this node only by IP address; empty if that is the usual ID. */
    default Optional<NodeId> idByIpAddress() {
        return Optional.empty();
    }

    /** Returns the heartbeat section of a server without cluster mode; empty in cluster mode. */
    default Optional<GroupReport> groupReport() {
        return Optional.empty();
    }

    /** Returns whether the node is a replica that needs the current IP address of its primary; see {@link ShardAddresses}. */
    default boolean needsPrimaryAddress() {
        return false;
    }

    /** Returns whether the setting has a meaning in this mode. The agent never changes any other setting. */
    default boolean usesSetting(String name) {
        return true;
    }

    /** Returns whether the server can save a change of its role, if its mode needs that. A server that cannot would exit. */
    Future<Boolean> canSaveRole();

    /** Returns the steps that make the node a primary. */
    Promotion promotion();

    /**
     * Returns the promotion steps for JIT warm-up. The steps must use only the given node, which discards their
     * commands.
     */
    Promotion warmUpPromotion(WatchedNode dryRunNode);

    /** Returns the commands that make the node reject writes. They are sent as one pipeline, and must include {@link NodeSettings#fence()}. */
    List<RedisRequest> fence();

    /**
     * Creates the handler of the commands that exist only in this mode. It fails all others.
     *
     * @param pause pauses client writes
     * @param unfenced executes writes even if the node is fenced
     */
    CommandHandler newHandler(WritePause pause, NodeCommands unfenced);

    /** Called after every probe, once the agent's shared components have processed the state. */
    void onState(NodeState state);

    /** Closes the driver's own connections. A later {@link #onState} may open them again. */
    default void stop() {}

    /** Executes agent commands. Runs on the agent's event loop and never blocks it. Every command is idempotent. */
    @FunctionalInterface
    interface CommandHandler {
        /**
         * Executes the command. Fails with {@link io.slotkeeper.agent.node.NodeLostException} if the node does not reply.
         */
        Future<Outcome> handle(AgentCommand command, Validity validity);
    }
}
