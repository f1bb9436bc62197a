package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.AddedField;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.Subject;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A command that the leader sends to an agent to act on its node. If the node is already in the requested state, the
 * agent replies DONE at once.
 */
public sealed interface AgentCommand extends OutboundCommand
        permits AgentCommand.Configure,
                AgentCommand.DelaySyncs,
                AgentCommand.Inherit,
                AgentCommand.HoldTimer,
                AgentCommand.ExpireTimer,
                AgentCommand.ResumePrimary,
                AgentCommand.SettleLostWrites,
                AgentCommand.AccessLostWrites,
                AgentCommand.Meet,
                AgentCommand.Yield,
                AgentCommand.Follow,
                AgentCommand.Replicate,
                AgentCommand.Promote,
                AgentCommand.PauseWrites,
                AgentCommand.ResumeWrites,
                AgentCommand.Fence,
                AgentCommand.Unfence,
                AgentCommand.BumpEpoch,
                AgentCommand.RequireReplicas,
                AgentCommand.AllowSync,
                AgentCommand.KillNode,
                AgentCommand.ProbeNode,
                AgentCommand.Forget,
                AgentCommand.CheckMembers,
                AgentCommand.DropSlotClaims,
                AgentCommand.Release,
                AgentCommand.Retire,
                AgentCommand.Report,
                AgentCommand.Dismiss,
                AgentCommand.Drill,
                AgentCommand.Declare,
                AgentCommand.ReadLocalConfig,
                AgentCommand.CheckUser,
                AgentCommand.StopScript,
                AgentCommand.DisconnectClients,
                AgentCommand.BarReplicas,
                AgentCommand.LiftBar,
                SlotCommand {
    @Override
    default CommandType type() {
        return CommandType.of(this);
    }

    @Override
    default Optional<AgentCommand> commandFor(Subject current) {
        return Optional.of(this);
    }

    /**
     * Applies settings with {@code CONFIG SET}, one at a time, and remembers the previous value of each. Settings that
     * the server does not know are skipped.
     *
     * @param settings the values by setting name
     */
    record Configure(Map<String, String> settings) implements AgentCommand {
        public Configure {
            settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        }
    }

    /**
     * Runs {@code CLUSTER MEET} for every peer that the node does not know at that address yet.
     *
     * @param peers the nodes to meet. The agent's own node is skipped
     */
    record Meet(List<Endpoint> peers) implements AgentCommand {
        public Meet {
            peers = List.copyOf(peers);
        }
    }

    /**
     * Makes the node drop all slots and then delete all keys, so that it can become a replica. It is sent to a node
     * that acts as a primary although its shard has another primary. It has no effect on a replica.
     */
    record Yield() implements AgentCommand {}

    /**
     * Runs {@code CLUSTER REPLICATE}. Fails while the node does not know the primary yet, and should then be retried.
     *
     * @param primary the node to replicate from
     */
    record Follow(NodeId primary) implements AgentCommand {}

    /**
     * Runs {@code REPLICAOF} on a server without cluster mode. The node keeps its data until a full sync begins. If it was
     * a primary, its client connections are closed so that they look up the new one, and then a write pause is ended.
     *
     * @param primary the node to replicate from
     * @param runId the process whose data the leader has judged; the command fails for any other. Empty for any process
     */
    record Replicate(Endpoint primary, String runId) implements AgentCommand {}

    /**
     * Promotes the node, a replica, to the primary of its shard. The agent waits until the node has received the
     * replication stream up to an offset. It then runs {@code CLUSTER FAILOVER TAKEOVER} in a transaction, and verifies
     * the role and the slots.
     *
     * @param slots the slots of the shard. The node counts as promoted if it owns any of them, because gossip about the
     *     latest migrations may not have reached it
     * @param otherShardsSlots the slots of other shards. The node would claim and win any of them that it attributes to its own
     *     shard, so the agent waits until gossip has corrected that view
     * @param minOffset the replication offset that the node must reach first; 0 for no wait
     * @param expectedData identifies the expected data; empty for any data. With an offset, it is the replication id of that
     *     offset, because a replica that follows another primary can reach the same offset with other writes. Without
     *     an offset, it is the run ID of the chosen process, which agents of release 0.1 ignore
     * @param fencedRunId the run ID of the old primary if that process certainly accepts no writes, because it is down,
     *     fenced or paused. A peer lease granted to that process need not be honored. Empty if the leader waited for
     *     the lease to expire instead
     * @param timing how long the new primary may serve before it needs a lease, and how long peer leases last
     * @param slotStates the states of migrating slots that the node must have from its first moment as a primary
     * @param formerPrimaries the old primary, and other nodes of the shard that died while claiming slots. A node that does not
     *     know such a claim could take a config epoch that is not higher, and lose its slots when the claimant returns.
     *     The node therefore forgets that claimant in the same transaction
     * @param replicationId the replication ID that the replica must still have, because a full sync replaces its data without a
     *     restart. Agents of release 0.3 cannot read this field
     */
    record Promote(
            SlotSet slots,
            SlotSet otherShardsSlots,
            long minOffset,
            String expectedData,
            String fencedRunId,
            LeaseTiming timing,
            List<SlotStateChange> slotStates,
            List<FormerPrimary> formerPrimaries,
            @AddedField Optional<String> replicationId)
            implements AgentCommand {
        public Promote {
            slotStates = List.copyOf(slotStates);
            formerPrimaries = List.copyOf(formerPrimaries);
        }

        /** Returns whether a replica with this replication ID still holds the data for which it was chosen. */
        public boolean acceptsReplicationId(String id) {
            return replicationId.map(id::equals).orElse(true);
        }

        /**
         * Returns whether this command applies to the process with that run ID. A later process may have started with
         * older data.
         */
        public boolean isFor(String runId) {
            return minOffset > 0 || expectedData.isEmpty() || expectedData.equals(runId);
        }
    }

    /**
     * Runs {@code CLIENT PAUSE … WRITE}. The offset in the reply includes every acknowledged write.
     *
     * @param millis if no {@link ResumeWrites} arrives within this time, the agent fences the node, because a replica
     *     may have been promoted.
     */
    record PauseWrites(long millis) implements AgentCommand {
        /** How much longer the pause of a cutover lasts on the server, so that a busy node still reads the fence before its writes resume. */
        public static final long SERVER_MARGIN_MILLIS = 30_000;
    }

    /**
     * Ends a write pause.
     *
     * @param afterDemotion wait until the node has become a replica, so that the paused writes are redirected instead of
     *     executed
     */
    record ResumeWrites(boolean afterDemotion) implements AgentCommand {}

    /** Makes the node reject writes at once, with {@code CONFIG SET min-replicas-to-write 255}. */
    record Fence() implements AgentCommand {}

    /** Lifts a fence by restoring the previous value of {@code min-replicas-to-write}. */
    record Unfence() implements AgentCommand {}

    /**
     * Runs {@code CLUSTER BUMPEPOCH}, so that this node's slot claims win against those with a lower config epoch.
     * Fails while the node knows no node with a higher epoch, and should then be retried.
     *
     * @param above the value that the config epoch must exceed
     */
    record BumpEpoch(long above) implements AgentCommand {}

    /**
     * Sets {@code min-replicas-to-write}, together with {@code min-replicas-max-lag 1}. A fence stays in effect, and
     * this value applies once the fence is lifted.
     *
     * @param replicas 0 to {@link #MAX_REPLICAS}
     */
    record RequireReplicas(int replicas) implements AgentCommand {
        /** The maximum, because a higher value could be mistaken for a fence. */
        public static final int MAX_REPLICAS = 50;

        public RequireReplicas {
            if (replicas < 0 || replicas > MAX_REPLICAS) {
                throw new IllegalArgumentException("replicas is " + replicas + "; it must be 0 to " + MAX_REPLICAS);
            }
        }
    }

    /**
     * Enables full syncs from the node to its replicas. A node that has just started blocks them with a long
     * {@code repl-diskless-sync-delay}, so that an empty node cannot wipe its replicas.
     */
    record AllowSync() implements AgentCommand {
        /**
         * The command's deadline, relative to the send time of the report that it is based on. The agent derives from
         * the deadline which server process is meant.
         */
        public static final long VALIDITY_NANOS = 10_000_000_000L;
    }

    /**
     * Kills an unresponsive server process, so that it cannot accept writes. Succeeds when the process has exited.
     * Refused if another process has replaced it.
     *
     * @param runId the run ID of the process to kill
     */
    record KillNode(String runId) implements AgentCommand {}

    /**
     * Checks whether the agent can reach another node. Succeeds if that node responds, and fails otherwise. Changes
     * nothing.
     *
     * @param node the node to probe
     * @param connectMillis the connect timeout; empty for the usual one. Agents of release 0.2 cannot read this field
     */
    record ProbeNode(Endpoint node, @AddedField Optional<Integer> connectMillis) implements AgentCommand {
        /** Creates a probe with the usual timeouts. */
        public ProbeNode(Endpoint node) {
            this(node, Optional.empty());
        }
    }

    /**
     * Runs {@code CLUSTER FORGET} for every node that is not listed. A node that owns slots is not forgotten, and the
     * command then fails.
     *
     * @param members the nodes to keep
     */
    record Forget(List<NodeId> members) implements AgentCommand {
        public Forget {
            members = List.copyOf(members);
        }
    }

    /**
     * Checks that the node knows only the listed nodes. If it knows others, the command fails and names them. Changes
     * nothing.
     *
     * @param members the nodes that it may know
     */
    record CheckMembers(List<NodeId> members) implements AgentCommand {
        /**
         * Reply stat: how many of the members the node knows, excluding itself. Agents of release 0.1 do not report it.
         */
        public static final String KNOWN = "known";

        public CheckMembers {
            members = List.copyOf(members);
        }
    }

    /**
     * Stops managing the node: lifts its fence and restores its settings. From then on, the agent ignores leases for
     * earlier heartbeats.
     *
     * @param originalConfig the settings that the node had before Slotkeeper adopted it
     * @param ownSettings its further settings. Agents of release 0.3 cannot read this field
     */
    record Release(NodeConfig originalConfig, @AddedField Optional<OwnSettings> ownSettings) implements AgentCommand {

        /** Returns all settings to restore. */
        public Map<String, String> settings() {
            Map<String, String> all = new TreeMap<>(originalConfig.settings());
            ownSettings.ifPresent(own -> all.putAll(own.values()));
            return all;
        }
    }

    /**
     * Runs {@code CLUSTER RESET SOFT}, so that the node leaves the cluster and forgets all other nodes. A replica loses
     * its keys, and its data files are emptied. Refused by a primary that owns slots or holds keys.
     */
    record Retire() implements AgentCommand {}

    /**
     * Makes the node drop all owned and importing slots, but keep its keys. It is sent to a removed node that comes
     * back with a slot claim that would win.
     *
     * @param members the nodes of this cluster. A node that knows none of them refuses the command, because it may
     *     belong to another cluster by now
     */
    record DropSlotClaims(List<NodeId> members) implements AgentCommand {
        public DropSlotClaims {
            members = List.copyOf(members);
        }
    }

    /** Probes the node and replies with a fresh report. It also keeps the code path of a promotion warm. */
    record Report() implements AgentCommand {
        /**
         * Reply stat: the node state in the reply predates the command, because the node is blocked or is loading its
         * data.
         */
        public static final String OUTDATED = "outdated";
    }

    /**
     * Rejects the agent, which logs the text as an error and stops.
     *
     * @param code the stable reason code
     * @param text the problem and its remedy
     */
    record Dismiss(String code, String text) implements AgentCommand {}

    /**
     * Injects a fault. Refused by agents that were not started with {@code --allow-drills}.
     *
     * @param fault a fault whose target is a node
     * @param runId the run ID of the target process
     * @param millis how long the node stays stopped; 0 for faults without a duration
     * @param dryRun only check whether the fault would be injected
     */
    record Drill(DrillFault fault, String runId, long millis, boolean dryRun) implements AgentCommand {}

    /**
     * Applies the managed users, settings and functions to the node, now and after every restart. Sent only to agents
     * that report a {@link NodeCondition#declaredRevision}.
     *
     * @param declared the complete managed configuration
     * @param trial the operator is making this change right now. If the node rejects the new entry, the agent stores
     *     nothing and the command fails
     */
    record Declare(Declared declared, boolean trial) implements AgentCommand {}

    /**
     * Makes a replica take over what it needs of its primary's settings, now and after every restart. A heartbeat with the result precedes
     * the reply, whose text lists the changed values. Sent only to agents that report {@link NodeCondition#shardSettings}.
     *
     * @param settings empty to have the agent read its node again
     */
    record Inherit(Optional<ShardSettings> settings) implements AgentCommand {}

    /**
     * Makes the agent hold a lease timer on its primary from now on. Fails, with that effect, while the agent relies on a timer that may
     * have expired. Sent only to agents that report {@link NodeCondition#timer}.
     *
     * @param target empty to hold none
     */
    record HoldTimer(Optional<TimerTarget> target) implements AgentCommand {}

    /**
     * Lets the agent's timer on a process expire, and succeeds once that process has certainly paused its writes. The agent renews nothing
     * and grants no peer lease until the next {@link HoldTimer}.
     *
     * @param runId the run ID of the process; empty if the leader does not know it
     */
    record ExpireTimer(String runId) implements AgentCommand {}

    /** Ends the pause that expired timers have caused on a primary whose own agent cannot do that. */
    record ResumePrimary(Endpoint primary) implements AgentCommand {}

    /**
     * Reads the node's users and settings that Slotkeeper could manage on all nodes. Changes nothing. The text of the
     * reply is a {@link NodeLocalConfig}. Sent only to agents that report a revision of the managed configuration.
     */
    record ReadLocalConfig() implements AgentCommand {
        /** Reply stat: the bytes that count against {@code maxmemory}. Agents of release 0.2 do not report it. */
        public static final String USED_MEMORY = "usedMemory";

        /**
         * Reply stat: 1 if the node answered {@code ACL LIST}, and 0 if it refused. Agents of release 0.2 do not report
         * it.
         */
        public static final String USERS_LISTED = "usersListed";
    }

    /**
     * Checks whether the server would accept an ACL user. Changes nothing. Sent only to agents that report
     * {@link ReadLocalConfig#USERS_LISTED}.
     *
     * @param rules the ACL rules, as in {@link Declared}
     */
    record CheckUser(String user, String rules) implements AgentCommand {
        /** Stat of a failed reply: the agent itself logs in as this user. */
        public static final String AGENT_USER = "agentUser";

        /** Omits the rules, which contain password hashes. */
        @Override
        public String toString() {
            return "CheckUser[user=" + user + "]";
        }
    }

    /**
     * Runs {@code SCRIPT KILL} and {@code FUNCTION KILL}. The server refuses them for a script that has written.
     * Succeeds if a script was stopped. The server reads these commands only after the script has
     * exceeded {@code busy-reply-threshold}.
     */
    record StopScript() implements AgentCommand {}

    /**
     * Closes the ordinary client connections of a former primary, so that Sentinel clients look up the new one. Fails
     * on a primary that owns slots. If the server does not allow the agent to close connections, the agent logs a
     * warning and replies DONE.
     */
    record DisconnectClients() implements AgentCommand {}

    /**
     * Keeps every replica that is not connected to this primary now from connecting, until {@link LiftBar}. The agent blocks full
     * syncs ({@link SyncGuard#BARRED}), closes the links that have gone silent, and trims the backlog beyond any offset that such
     * a replica can have. Sent only to agents of {@link FeatureLevel#V0_4} or later.
     */
    record BarReplicas() implements AgentCommand {
        /** The stat that has the number of replicas that remain connected. */
        public static final String CONNECTED = "connected";
    }

    /** Ends {@link BarReplicas}. Does nothing on a node whose guard is in another state. */
    record LiftBar() implements AgentCommand {}

    /**
     * Tells the agent of a replica where the shard's stream has forked. If its node was the primary, the agent compares that with what it
     * has saved, and replies with a sentence for the history. Changes nothing on the node.
     *
     * @param previousReplicationId the stream that ended at the successor's fork offset
     * @param history the text of the successor's history marker
     */
    record SettleLostWrites(LostWrites.Successor successor, String previousReplicationId, String history)
            implements AgentCommand {
        /** The reply has this number while the agent is still saving. */
        public static final String PENDING = "pending";

        /** The number of saved writes; absent if it is unknown whether any were lost. */
        public static final String WRITES = "writes";
    }

    /**
     * Reads or removes saved writes.
     *
     * @param offset the position in the file from which to read
     */
    record AccessLostWrites(String id, LostWritesAction action, long offset) implements AgentCommand {}

    /**
     * Delays the full syncs of a cluster primary, or ends that delay. Gossip demotes a restarted former primary at once, so only its
     * successor can give it the time to save its lost writes. A node without an AOF, or whose full syncs are blocked, is not changed.
     */
    record DelaySyncs(boolean delayed) implements AgentCommand {
        /** The server's own {@code repl-diskless-sync-delay} bounds the wait, whatever happens to the agents. */
        public static final int SECONDS = 10;
    }
}
