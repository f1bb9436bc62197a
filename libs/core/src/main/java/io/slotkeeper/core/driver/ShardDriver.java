package io.slotkeeper.core.driver;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.Election;
import java.util.Optional;

/**
 * Interprets what the nodes of a shard report, and builds the commands that change their roles. Leases, failure detection, candidate ranking,
 * data comparison and the log are the same for all drivers. The agent's {@code NodeDriver} executes the commands.
 *
 * <p>A driver keeps no state of an election, because a new leader must be able to resume one from the log. Runs on the control loop's thread.
 */
public interface ShardDriver {
    /**
     * A command that the candidate executes before a switchover pauses writes. It is repeated while another node may still help it succeed.
     *
     * @param onDone runs when the agent has executed it
     */
    record Preparation(Order order, Runnable onDone) {}

    // --- promote -------------------------------------------------------------------------------------------------

    /** Returns what the candidate of a switchover must do first, if anything. */
    Optional<Preparation> prepareSwitchover();

    /** Returns why a healthy primary cannot hand over to this replica now, if so. */
    Optional<String> switchoverObstacle(ShardView view, NodeSight replica);

    /**
     * Builds the command that promotes the candidate. The last three parameters are those of {@link Order.Promote}.
     *
     * @param shard as it was when the election began
     */
    Order promote(Shard shard, Election election, long minOffset, String history, String harmlessRun);

    // --- follow --------------------------------------------------------------------------------------------------

    /** Builds the command that ends a switchover at the paused old primary. It is done once that node follows its successor and has resumed. */
    Order demote(Node successor);

    /** Makes the other nodes follow the primary of the shard. Called when the log has activated it. */
    void followNewPrimary(String shardId);

    // --- fence ---------------------------------------------------------------------------------------------------

    /** Builds the command that makes a node reject writes. */
    Order fence();

    /** Builds the command that keeps the old primary from ever following an abandoned candidate, which may have been promoted. */
    Order isolate(Node candidate);

    // --- probe ---------------------------------------------------------------------------------------------------

    /** Whether a primary accepts writes for any of the shard's keys. */
    boolean acceptsWrites(Shard shard, NodeView primary);

    /** Whether a primary still considers itself responsible for all of the shard's keys, fenced or not. */
    boolean ownsShard(Shard shard, NodeView primary);

    /** Whether a new primary serves clients yet. */
    boolean isServing(NodeView primary);

    // --- identity of the primary ---------------------------------------------------------------------------------

    /** Whether the candidate's report proves that it was promoted. */
    boolean isPromoted(Shard shard, NodeView candidate);

    /** Whether a node follows the candidate because of this election, and not since an earlier time in which the candidate was the primary. */
    boolean followsNewerPrimary(ShardView view, NodeSight follower);

    /** Returns the replica that has replaced the primary without an election, if any. */
    Optional<NodeSight> unelectedPrimary(ShardView view);

    /** Describes what became of a primary that was replaced without an election, as the end of a sentence: "follows it." */
    String fateOfPrimary(ShardView view);

    /** Whether the primary was demoted and no node serves the shard. */
    boolean isLeaderless(ShardView view);

    /** Whether a node of a leaderless shard is in a state in which it can be promoted. */
    boolean canTakeOver(NodeSight node);
}
