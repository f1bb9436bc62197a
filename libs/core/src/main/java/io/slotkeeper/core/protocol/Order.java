package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A command that the leader sends to an agent to act on its node. If the node is already in the requested state, the
 * agent replies DONE at once.
 */
public sealed interface Order
        permits Order.Configure,
                Order.Meet,
                Order.Yield,
                Order.Follow,
                Order.Promote,
                Order.PauseWrites,
                Order.ResumeWrites,
                Order.Fence,
                Order.Unfence,
                Order.BumpEpoch,
                Order.RequireReplicas,
                Order.AllowSync,
                Order.KillNode,
                Order.Look,
                Order.Forget,
                Order.Survey,
                Order.Disclaim,
                Order.Release,
                Order.Retire,
                Order.Report,
                Order.Dismiss,
                Order.Drill,
                Order.Declare,
                Order.Disclose,
                Order.CheckUser,
                Order.StopScript,
                SlotOrder {
    default OrderType type() {
        return OrderType.of(this);
    }

    /**
     * Applies settings with {@code CONFIG SET}, one at a time, and remembers the previous value of each. Settings that
     * the server does not know are skipped.
     *
     * @param settings the values by setting name
     */
    record Configure(Map<String, String> settings) implements Order {
        public Configure {
            settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        }
    }

    /**
     * Runs {@code CLUSTER MEET} for every peer that the node does not know at that address yet.
     *
     * @param peers the nodes to meet. The agent's own node is skipped
     */
    record Meet(List<Endpoint> peers) implements Order {
        public Meet {
            peers = List.copyOf(peers);
        }
    }

    /**
     * Makes the node drop all slots and then delete all keys, so that it can become a replica. It is sent to a node
     * that acts as a primary although its shard has another primary. It has no effect on a replica.
     */
    record Yield() implements Order {}

    /**
     * Runs {@code CLUSTER REPLICATE}. Fails while the node does not know the primary yet, and should then be retried.
     *
     * @param primary the node to replicate from
     */
    record Follow(NodeId primary) implements Order {}

    /**
     * Promotes the node, a replica, to the primary of its shard. The agent waits until the node has received the
     * replication stream up to an offset. It then runs {@code CLUSTER FAILOVER TAKEOVER} in a transaction, and verifies
     * the role and the slots.
     *
     * @param slots the slots of the shard. The node counts as promoted if it owns any of them, because gossip about the
     *     latest migrations may not have reached it
     * @param others the slots of other shards. The node would claim and win any of them that it attributes to its own
     *     shard, so the agent waits until gossip has corrected that view
     * @param minOffset the replication offset that the node must reach first; 0 for no wait
     * @param history identifies the expected data; empty for any data. With an offset, it is the replication id of that
     *     offset, because a replica that follows another primary can reach the same offset with other writes. Without
     *     an offset, it is the run ID of the chosen process, which agents of release 0.1 ignore
     * @param harmlessRun the run ID of the old primary if that process certainly accepts no writes, because it is down,
     *     fenced or paused. A peer lease granted to that process need not be honored. Empty if the leader waited for
     *     the lease to expire instead
     * @param timing how long the new primary may serve before it needs a lease, and how long peer leases last
     * @param marks the states of migrating slots that the node must have from its first moment as a primary
     * @param formers the old primary, and other nodes of the shard that died while claiming slots. A node that does not
     *     know such a claim could take a config epoch that is not higher, and lose its slots when the claimant returns.
     *     The node therefore forgets that claimant in the same transaction
     */
    record Promote(
            SlotSet slots,
            SlotSet others,
            long minOffset,
            String history,
            String harmlessRun,
            LeaseTiming timing,
            List<SlotMark> marks,
            List<FormerPrimary> formers)
            implements Order {
        public Promote {
            marks = List.copyOf(marks);
            formers = List.copyOf(formers);
        }

        /**
         * Returns whether this command applies to the process with that run ID. A later process may have started with
         * older data.
         */
        public boolean isFor(String runId) {
            return minOffset > 0 || history.isEmpty() || history.equals(runId);
        }

        /** Creates a promotion without migrating slots and without information about former primaries. */
        public Promote(SlotSet slots, long minOffset, String harmlessRun, LeaseTiming timing) {
            this(slots, SlotSet.empty(), minOffset, "", harmlessRun, timing, List.of(), List.of());
        }
    }

    /**
     * Runs {@code CLIENT PAUSE … WRITE}. The offset in the reply includes every acknowledged write.
     *
     * @param millis if no {@link ResumeWrites} arrives within this time, the agent fences the node, because a replica
     *     may have been promoted. The pause on the server lasts {@link #OUTLASTS_MILLIS} longer, so that a hung node is
     *     killed before its writes resume
     */
    record PauseWrites(long millis) implements Order {
        /** How much longer the pause on the server lasts than the agent's timeout. */
        public static final long OUTLASTS_MILLIS = 1000;

        /**
         * A further extension for a node that has the only copy of its shard's data, and may just be busy with a slow
         * read or script.
         */
        public static final long GRACE_MILLIS = 30_000;
    }

    /**
     * Ends a write pause.
     *
     * @param onceReplica wait until the node has become a replica, so that the paused writes are redirected instead of
     *     executed
     */
    record ResumeWrites(boolean onceReplica) implements Order {}

    /** Makes the node reject writes at once, with {@code CONFIG SET min-replicas-to-write 255}. */
    record Fence() implements Order {}

    /** Lifts a fence by restoring the previous value of {@code min-replicas-to-write}. */
    record Unfence() implements Order {}

    /**
     * Runs {@code CLUSTER BUMPEPOCH}, so that this node's slot claims win against those with a lower config epoch.
     * Fails while the node knows no node with a higher epoch, and should then be retried.
     *
     * @param above the value that the config epoch must exceed
     */
    record BumpEpoch(long above) implements Order {}

    /**
     * Sets {@code min-replicas-to-write}, together with {@code min-replicas-max-lag 1}. A fence stays in effect, and
     * this value applies once the fence is lifted.
     *
     * @param replicas 0 to {@link #MOST}
     */
    record RequireReplicas(int replicas) implements Order {
        /** The maximum, because a higher value could be mistaken for a fence. */
        public static final int MOST = 50;

        public RequireReplicas {
            if (replicas < 0 || replicas > MOST) {
                throw new IllegalArgumentException("replicas is " + replicas + "; it must be 0 to " + MOST);
            }
        }
    }

    /**
     * Enables full syncs from the node to its replicas. A node that has just started blocks them with a long
     * {@code repl-diskless-sync-delay}, so that an empty node cannot wipe its replicas.
     */
    record AllowSync() implements Order {
        /**
         * The command's deadline, relative to the send time of the report that it is based on. The agent derives from
         * the deadline which server process is meant.
         */
        public static final long LASTS_NANOS = 10_000_000_000L;
    }

    /**
     * Kills an unresponsive server process, so that it cannot accept writes. Succeeds when the process has exited.
     * Refused if another process has replaced it.
     *
     * @param runId the run ID of the process to kill
     */
    record KillNode(String runId) implements Order {}

    /**
     * Checks whether the agent can reach another node. Succeeds if that node responds, and fails otherwise. Changes
     * nothing.
     *
     * @param node the node to probe
     */
    record Look(Endpoint node) implements Order {}

    /**
     * Runs {@code CLUSTER FORGET} for every node that is not listed. A node that owns slots is not forgotten, and the
     * command then fails.
     *
     * @param members the nodes to keep
     */
    record Forget(List<NodeId> members) implements Order {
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
    record Survey(List<NodeId> members) implements Order {
        /**
         * Reply stat: how many of the members the node knows, excluding itself. Agents of release 0.1 do not report it.
         */
        public static final String KNOWN = "known";

        public Survey {
            members = List.copyOf(members);
        }
    }

    /**
     * Stops managing the node: lifts its fence and restores its settings. From then on, the agent ignores leases for
     * earlier heartbeats.
     *
     * @param former the settings that the node had before Slotkeeper adopted it
     */
    record Release(NodeConfig former) implements Order {}

    /**
     * Runs {@code CLUSTER RESET SOFT}, so that the node leaves the cluster and forgets all other nodes. A replica loses
     * its keys, and its data files are emptied. Refused by a primary that owns slots or holds keys.
     */
    record Retire() implements Order {}

    /**
     * Makes the node drop all owned and importing slots, but keep its keys. It is sent to a removed node that comes
     * back with a slot claim that would win.
     *
     * @param members the nodes of this cluster. A node that knows none of them refuses the command, because it may
     *     belong to another cluster by now
     */
    record Disclaim(List<NodeId> members) implements Order {
        public Disclaim {
            members = List.copyOf(members);
        }
    }

    /** Probes the node and replies with a fresh report. It also keeps the code path of a promotion warm. */
    record Report() implements Order {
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
    record Dismiss(String code, String text) implements Order {}

    /**
     * Injects a fault. Refused by agents that were not started with {@code --allow-drills}.
     *
     * @param fault a fault whose target is a node
     * @param runId the run ID of the target process
     * @param millis how long the node stays stopped; 0 for faults without a duration
     * @param rehearsal only check whether the fault would be injected
     */
    record Drill(DrillFault fault, String runId, long millis, boolean rehearsal) implements Order {}

    /**
     * Applies the managed users, settings and functions to the node, now and after every restart. Sent only to agents
     * that report a {@link NodeCondition#declaredRevision}.
     *
     * @param declared the complete managed configuration
     * @param trial the operator is making this change right now. If the node rejects the new entry, the agent stores
     *     nothing and the command fails
     */
    record Declare(Declared declared, boolean trial) implements Order {}

    /**
     * Reads the node's users and settings that Slotkeeper could manage on all nodes. Changes nothing. The text of the
     * reply is a {@link Belongings}. Sent only to agents that report a revision of the managed configuration.
     */
    record Disclose() implements Order {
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
     * {@link Disclose#USERS_LISTED}.
     *
     * @param rules the ACL rules, as in {@link Declared}
     */
    record CheckUser(String user, String rules) implements Order {
        /** Stat of a failed reply: the agent itself logs in as this user. */
        public static final String AGENT_USER = "agentUser";

        /** Omits the rules, which contain password hashes. */
        @Override
        public String toString() {
            return "CheckUser[user=" + user + "]";
        }
    }

    /**
     * Runs {@code SCRIPT KILL} and {@code FUNCTION KILL}. It is allowed only on a replica, whose scripts cannot have
     * written anything. Succeeds if a script was stopped. The server reads these commands only after the script has
     * exceeded {@code busy-reply-threshold}.
     */
    record StopScript() implements Order {}
}
