package io.slotkeeper.core.driver;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.Optional;

/**
 * Interprets the reports of a shard's nodes, and builds the commands that change their roles. The agent's
 * {@code NodeDriver} executes the commands. Leases, failure detection, candidate ranking, data comparison and the Raft
 * log are the same for all drivers.
 *
 * <p>A driver keeps no election state, because a new leader must be able to resume an election from the Raft log. All
 * methods run on the control loop's thread.
 */
public interface ShardDriver {
    /**
     * A command that the candidate executes before a switchover pauses writes. A failed command is retried as long as
     * another node may help it succeed.
     *
     * @param onDone runs when the agent has executed the command
     */
    record Preparation(AgentCommand command, Runnable onDone) {}

    // --- promote -------------------------------------------------------------------------------------------------

    /** Returns what the candidate of a switchover must do first, if anything. */
    Optional<Preparation> prepareSwitchover();

    /** Returns why a healthy primary cannot switch over to this replica now; empty if it can. */
    Optional<String> switchoverObstacle(ShardView view, ObservedNode replica);

    /**
     * Returns the slots that the candidate claims with its promotion, and what it must know about other claims.
     *
     * @param shard the shard as it was when the election began
     */
    PermittedCommands.Claim claim(Shard shard, Election election);

    // --- follow --------------------------------------------------------------------------------------------------

    /**
     * Builds the command that ends a switchover on the paused old primary. The command completes when that node
     * replicates from its successor and has resumed its clients.
     */
    PermittedCommand demote(Permit<Facts.Overwrite> permit, Node successor);

    /** Builds the command with which a detached node gives up its data. Repairs attach it to the primary, if that is still needed. */
    PermittedCommand giveUpData(Permit<Facts.Overwrite> permit, ObservedNode node, Node primary);

    // --- fence ---------------------------------------------------------------------------------------------------

    /**
     * Builds the command that prevents the old primary from ever replicating from an abandoned candidate, which may
     * have been promoted.
     */
    AgentCommand isolate(Node candidate);

    // --- probe ---------------------------------------------------------------------------------------------------

    /** Returns whether a primary still claims all of the shard's keys, whether or not it is fenced. */
    boolean ownsShard(Shard shard, ReportedNodeState primary);

    /** Returns whether a new primary serves clients yet. */
    boolean isServing(ReportedNodeState primary);

    /** Returns a number that changes whenever the primary takes over keys from another shard. */
    long ownershipEpoch(ReportedNodeState primary);

    // --- identity of the primary ---------------------------------------------------------------------------------

    /**
     * Returns whether a server restarts in the role that it had. If not, the role of a restarted server says nothing
     * about the outcome of an election.
     */
    boolean keepsRoleOnRestart();

    /** Returns whether the candidate's report proves that it was promoted. */
    boolean isPromoted(Shard shard, ReportedNodeState candidate);

    /**
     * Returns whether a node replicates from the candidate because of this election, and not because the candidate was
     * its primary at an earlier time.
     */
    boolean followsNewerPrimary(ShardView view, ObservedNode follower);

    /** Returns the replica that has replaced the primary without an election, if any. */
    Optional<ObservedNode> unelectedPrimary(ShardView view);

    /**
     * Describes the state of a primary that was replaced without an election, as the end of a sentence about that
     * primary; for example, "is down."
     */
    String describeReplacedPrimary(ShardView view);

    /** Returns whether the primary was demoted and no node serves the shard. */
    boolean hasNoPrimary(ShardView view);

    /** Returns whether a node of a shard without a primary is in a state in which it can be promoted. */
    boolean canTakeOver(ObservedNode node);
}
