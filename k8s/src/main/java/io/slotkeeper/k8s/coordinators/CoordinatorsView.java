package io.slotkeeper.k8s.coordinators;

import io.slotkeeper.k8s.coordinators.Finding.Impact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the coordinators know at one moment.
 *
 * @param leader absent while there is none, or it does not answer itself
 * @param version of the slot map
 * @param ready every shard serves and all slots are owned
 * @param text one sentence about the whole
 * @param shards of the slot map; none before the cluster is formed
 * @param nodes all nodes that agents have presented, in no shard too
 * @param operations those under way, and the last ones that ended; oldest first
 */
public record CoordinatorsView(
        Optional<String> leader,
        long version,
        boolean ready,
        String text,
        List<Shard> shards,
        List<Node> nodes,
        List<Operation> operations) {
    public CoordinatorsView {
        shards = List.copyOf(shards);
        nodes = List.copyOf(nodes);
        operations = List.copyOf(operations);
    }

    /**
     * A shard of the map.
     *
     * @param id for example {@code s1}
     * @param state as in the slot map; {@code active} when all is well
     * @param slots how many it owns
     * @param findings diagnoses, most urgent first
     */
    public record Shard(String id, String state, int slots, List<Finding> findings) {
        public Shard {
            findings = List.copyOf(findings);
        }

        /** It is formed, not lost, and does not change its primary. */
        public boolean isActive() {
            return state.equals("active");
        }
    }

    /**
     * A node of an agent.
     *
     * @param agent stable name: that of the pod
     * @param shard absent for a spare
     * @param primary whether the map names it as primary
     * @param up the server answers and its agent reports
     * @param linkUp replica: it is connected to its primary
     * @param keys that it held when it last answered; 0 when it never has; or {@link #UNCOUNTED}
     */
    public record Node(String agent, Optional<String> shard, boolean primary, boolean up, boolean linkUp, long keys) {
        /** It has answered once, or reads its data, and the leader does not know what it holds. */
        public static final long UNCOUNTED = -1;

        /** It holds such keys as {@link #holdsStrayKeys} means, or nobody can tell. */
        public boolean mayHoldStrayKeys() {
            return holdsStrayKeys() || (shard.isEmpty() && keys == UNCOUNTED);
        }

        /** It holds keys that are no shard's, and no copy of a primary's; a server that is down has them on its volume. */
        public boolean holdsStrayKeys() {
            return shard.isEmpty() && !linkUp && keys > 0;
        }

        /** Serves as primary, or follows in sync. */
        public boolean well() {
            return up && (primary || linkUp);
        }
    }

    /**
     * A long-running piece of work.
     *
     * @param id number
     * @param kind for example {@code add-shard}
     * @param state {@code queued, running, paused, aborting, done} or {@code aborted}
     * @param code stable code of the last change of state
     * @param text what it is to do
     * @param reason why it is in this state; may be empty
     * @param endedAt absent while it is under way
     * @param progress slots
     */
    public record Operation(
            long id,
            String kind,
            String state,
            String code,
            String text,
            String reason,
            Optional<Instant> endedAt,
            Progress progress) {
        /** It waits for people. */
        public boolean isPaused() {
            return state.equals("paused");
        }

        /** Not ended. */
        public boolean isUnderWay() {
            return !state.equals("done") && !state.equals("aborted");
        }
    }

    /**
     * How far an operation is.
     *
     * @param slots that it moves; 0 for those that move none
     * @param slotsDone of these
     */
    public record Progress(int slots, int slotsDone) {}

    /** The nodes of a shard. */
    public List<Node> nodesOf(String shard) {
        return nodes.stream()
                .filter(node -> node.shard().filter(shard::equals).isPresent())
                .toList();
    }

    /** Whether the primary of a shard is known to serve, and to hold all that its replicas do. */
    public boolean hasSoundPrimary(String shard) {
        return primaryIsUp(shard, Set.of(Impact.NONE));
    }

    private boolean hasUndisputedData(String shard) {
        return primaryIsUp(shard, Set.of(Impact.NONE, Impact.PRIMARY_DEGRADED));
    }

    private boolean primaryIsUp(String shard, Set<Impact> tolerated) {
        return shards.stream()
                        .filter(each -> each.id().equals(shard) && each.isActive())
                        .anyMatch(each ->
                                each.findings().stream().map(Finding::impact).allMatch(tolerated::contains))
                && nodesOf(shard).stream().anyMatch(node -> node.primary() && node.up());
    }

    /** Whether the node of an agent is known to have the data of its shard, or to be a spare. */
    public boolean hasJoined(String agent) {
        return leader.isPresent()
                && node(agent)
                        .filter(node -> node.shard()
                                .map(shard -> node.well() && hasUndisputedData(shard))
                                .orElse(node.up()))
                        .isPresent();
    }

    /** The node of an agent. */
    public Optional<Node> node(String agent) {
        return nodes.stream().filter(node -> node.agent().equals(agent)).findFirst();
    }
}
