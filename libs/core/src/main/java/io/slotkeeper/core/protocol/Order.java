package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an agent is told to do with its node. An order whose end is already reached is answered DONE at once. */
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
     * Put settings in force with {@code CONFIG SET}, one at a time, remembering the former value of each. Settings that
     * the server does not know are passed over.
     *
     * @param settings name to value
     */
    record Configure(Map<String, String> settings) implements Order {
        public Configure {
            settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        }
    }

    /**
     * {@code CLUSTER MEET} every peer that is not known yet at that address.
     *
     * @param peers nodes to meet; the agent's own node among them is passed over
     */
    record Meet(List<Endpoint> peers) implements Order {
        public Meet {
            peers = List.copyOf(peers);
        }
    }

    /**
     * Give up all slots, then all keys, so that the node can become a replica: for a node that took itself for a primary
     * while its shard had another. Does nothing to a replica.
     */
    record Yield() implements Order {}

    /**
     * {@code CLUSTER REPLICATE}. Fails, to be tried again, while the node does not know the primary yet.
     *
     * @param primary the node to follow
     */
    record Follow(NodeId primary) implements Order {}

    /**
     * Make the node, a replica, the primary of its shard: wait until it has received the replication stream up to an
     * offset, then {@code MULTI}, {@code CLUSTER FAILOVER TAKEOVER}, {@code EXEC}, then verify role and slots.
     *
     * @param slots of the shard; it is promoted when it owns any of them, since it may not have heard of the last ones that came or went
     * @param others slots of other shards: what it takes for its shard's it would claim, and win, so it has to have heard first
     * @param minOffset replication offset to have received first, 0 when there is nothing to wait for
     * @param history which data is meant, empty for any. With an offset, the replication id that it belongs to: a replica that follows another
     *     primary in this moment has as many bytes of other writes. Without one, the run id of the process that was chosen, which agents of
     *     0.1 pass over
     * @param harmlessRun process of the former primary that accepts no writes for certain: it is gone, or was fenced or
     *     paused by order; empty when its lease was waited out instead. A promise to that process need not be kept
     * @param timing how long the new primary may serve before it needs a lease, and how long promises last
     * @param marks what it is to believe of slots under migration from its first moment as a primary on
     * @param formers the primary before it, and others of its shard that died with a claim. A node that has not heard of such a
     *     claim could take a config epoch that is not above it, and give way when its owner is back: it forgets that one
     *     in the same step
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

        /** Whether it was given for that process of the node: a later one may have started with older data. */
        public boolean isFor(String runId) {
            return minOffset > 0 || history.isEmpty() || history.equals(runId);
        }

        /** With no slot under migration, and nothing known of a former primary. */
        public Promote(SlotSet slots, long minOffset, String harmlessRun, LeaseTiming timing) {
            this(slots, SlotSet.empty(), minOffset, "", harmlessRun, timing, List.of(), List.of());
        }
    }

    /**
     * {@code CLIENT PAUSE … WRITE}. The reply's offset is the replication offset that holds every acknowledged write.
     *
     * @param millis after this time without {@link ResumeWrites} the agent fences the node, since a replica may have been
     *     promoted; the server's own pause is longer by {@link #OUTLASTS_MILLIS}, so that a node that hangs is killed first
     */
    record PauseWrites(long millis) implements Order {
        /** How much longer the server pauses by itself. */
        public static final long OUTLASTS_MILLIS = 1000;

        /** And by how much more where it has the only copy of its shard: it may be busy with a slow read or script. */
        public static final long GRACE_MILLIS = 30_000;
    }

    /**
     * End a pause.
     *
     * @param onceReplica wait until the node has become a replica, so that paused writes are redirected and not executed
     */
    record ResumeWrites(boolean onceReplica) implements Order {}

    /** Make the node refuse writes at once: {@code CONFIG SET min-replicas-to-write 255}. */
    record Fence() implements Order {}

    /** Lift a fence: {@code min-replicas-to-write} gets back its former value. */
    record Unfence() implements Order {}

    /**
     * {@code CLUSTER BUMPEPOCH}, so that other nodes believe this one rather than those with a lower config epoch.
     * Fails, to be tried again, while no node that this one hears has a higher one.
     *
     * @param above the config epoch is to be higher than this
     */
    record BumpEpoch(long above) implements Order {}

    /**
     * Set how many replicas in time every write needs: {@code min-replicas-to-write}, with {@code min-replicas-max-lag} 1. A
     * fence stays in force, and gives way to this value when it is lifted.
     *
     * @param replicas 0 to {@link #MOST}
     */
    record RequireReplicas(int replicas) implements Order {
        /** More would look like a fence. */
        public static final int MOST = 50;

        public RequireReplicas {
            if (replicas < 0 || replicas > MOST) {
                throw new IllegalArgumentException("replicas is " + replicas + "; it must be 0 to " + MOST);
            }
        }
    }

    /**
     * Let the node feed its replicas full copies. A node that has just started holds them back
     * ({@code repl-diskless-sync-delay} is long) so that an empty one cannot wipe its replicas.
     */
    record AllowSync() implements Order {
        /** Its deadline is so long after the report that it rests on was sent, which tells the agent what process is meant. */
        public static final long LASTS_NANOS = 10_000_000_000L;
    }

    /**
     * Kill the node's process, which answers nobody, so that it accepts no writes; done when it is gone. Refused when
     * another process has taken its place.
     *
     * @param runId the process that is meant
     */
    record KillNode(String runId) implements Order {}

    /**
     * Find out whether another node answers this agent; done when it does, failed when it does not. Changes nothing.
     *
     * @param node the other node
     */
    record Look(Endpoint node) implements Order {}

    /**
     * {@code CLUSTER FORGET} every node that is not one of these. One that owns slots is kept, and the order fails.
     *
     * @param members the nodes to keep
     */
    record Forget(List<NodeId> members) implements Order {
        public Forget {
            members = List.copyOf(members);
        }
    }

    /**
     * Find out whether the node knows others than these; done when it does not, failed with their names when it does. Changes
     * nothing.
     *
     * @param members the nodes that it may know
     */
    record Survey(List<NodeId> members) implements Order {
        /** In the figures of the reply: how many of the members the node knows, itself left out. Agents of 0.1 do not tell. */
        public static final String KNOWN = "known";

        public Survey {
            members = List.copyOf(members);
        }
    }

    /**
     * Guard the node no more, lift its fence, and give it these settings back. No lease for a heartbeat that was sent before
     * counts from then on.
     *
     * @param former what the node was set to before Slotkeeper took it over
     */
    record Release(NodeConfig former) implements Order {}

    /**
     * {@code CLUSTER RESET SOFT}: the node leaves its cluster and forgets all others; a replica loses its keys, and its files are emptied. Refused by a
     * primary that owns slots or holds keys.
     */
    record Retire() implements Order {}

    /**
     * Give up all slots, own and imported, and keep the keys: for a node that was taken out and comes back with a claim that would win.
     *
     * @param members refused by a node that knows none of them: it may serve another cluster by now
     */
    record Disclaim(List<NodeId> members) implements Order {
        public Disclaim {
            members = List.copyOf(members);
        }
    }

    /** Probe the node and reply with a fresh report. Also keeps the path warm that a promotion takes. */
    record Report() implements Order {
        /** The figure of a reply whose view is from before the order, since the node is blocked or is loading its data. */
        public static final String OUTDATED = "outdated";
    }

    /**
     * The agent is not wanted: it logs the sentence as an error and stops.
     *
     * @param code stable reason code
     * @param text what is wrong, the rule and the remedy
     */
    record Dismiss(String code, String text) implements Order {}

    /**
     * A fault made on purpose. Refused by agents that were not started with {@code --allow-drills}.
     *
     * @param fault one whose target is a node
     * @param runId process of the node that is meant
     * @param millis how long the node stays stopped; 0 where nothing lasts
     * @param rehearsal only find out whether it would be done
     */
    record Drill(DrillFault fault, String runId, long millis, boolean rehearsal) implements Order {}

    /**
     * Have ACL users and settings as people have declared them, now and in every later process of the node. Only for agents that tell which
     * declarations they have ({@link NodeCondition#declaredRevision}).
     *
     * @param declared all that is declared
     * @param trial somebody declares it just now: when the node refuses what is new, nothing is remembered, and the order fails
     */
    record Declare(Declared declared, boolean trial) implements Order {}

    /**
     * Tell which users and settings the node has that could be declared for all nodes; changes nothing. The text of the reply is a
     * {@link Belongings}. Only for agents that tell which declarations they have.
     */
    record Disclose() implements Order {
        /** In the figures of the reply: the bytes that count against {@code maxmemory}. Agents of 0.2 do not report it. */
        public static final String USED_MEMORY = "usedMemory";

        /** In the figures of the reply: 1 if the node answered {@code ACL LIST}, 0 if it refused. Agents of 0.2 do not report it. */
        public static final String USERS_LISTED = "usersListed";
    }

    /**
     * Checks whether the server would accept an ACL user; changes nothing. Only for agents that report {@link Disclose#USERS_LISTED}.
     *
     * @param rules as in {@link Declared}
     */
    record CheckUser(String user, String rules) implements Order {
        /** In the figures of a failed reply: the agent logs in with this user. */
        public static final String AGENT_USER = "agentUser";

        /** Without the rules, which contain password hashes. */
        @Override
        public String toString() {
            return "CheckUser[user=" + user + "]";
        }
    }

    /**
     * {@code SCRIPT KILL} and {@code FUNCTION KILL}, on a replica only: its scripts cannot have written anything. Done if a script was stopped. The
     * server reads the commands only once the script has exceeded {@code busy-reply-threshold}.
     */
    record StopScript() implements Order {}
}
