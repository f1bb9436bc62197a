package io.slotkeeper.k8s.coordinators;

import io.slotkeeper.k8s.coordinators.ShardFinding.Impact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of the cluster state as the coordinators report it.
 *
 * @param leader the leading coordinator; empty if there is none, or if this snapshot came from a follower
 * @param version the version of the slot map
 * @param ready whether every shard is serving and all slots are assigned
 * @param text a one-sentence summary of the cluster's health
 * @param shards the shards in the slot map; empty before the cluster is formed
 * @param nodes all nodes that agents have registered, including those in no shard
 * @param operations the operations in progress and the most recently finished ones, oldest first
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
     * A shard in the slot map.
     *
     * @param id for example {@code s1}
     * @param state the state in the slot map; normally {@code active}
     * @param slots the number of slots that the shard owns
     * @param findings the diagnoses for the shard, most urgent first
     */
    public record Shard(String id, String state, int slots, List<ShardFinding> findings) {
        public Shard {
            findings = List.copyOf(findings);
        }

        /** Returns whether the shard is formed, is not lost, and has no failover or switchover in progress. */
        public boolean isActive() {
            return state.equals("active");
        }
    }

    /**
     * A Redis node.
     *
     * @param agent the stable name of the node's agent, which is the pod name
     * @param shard the node's shard; empty for a spare
     * @param primary whether the slot map lists the node as a primary
     * @param up whether the server responds and its agent sends heartbeats
     * @param linkUp whether the node is a replica whose replication link is up
     * @param keys the key count when the node last responded; 0 if it has never responded; or {@link #UNKNOWN_KEY_COUNT}
     * @param memory empty if the agent has not reported it recently
     */
    public record Node(
            String agent,
            Optional<String> shard,
            boolean primary,
            boolean up,
            boolean linkUp,
            long keys,
            Optional<Memory> memory) {
        /**
         * The key count of a node that has responded before or is loading its data, but whose keys the leader has not
         * counted.
         */
        public static final long UNKNOWN_KEY_COUNT = -1;

        /**
         * Returns whether the node {@linkplain #holdsStrayKeys holds stray keys}, or is in no shard and has an unknown
         * key count.
         */
        public boolean mayHoldStrayKeys() {
            return holdsStrayKeys() || (shard.isEmpty() && keys == UNKNOWN_KEY_COUNT);
        }

        /**
         * Returns whether the node holds keys although it is in no shard and replicates no primary. If the server is
         * down, the keys are on its volume.
         */
        public boolean holdsStrayKeys() {
            return shard.isEmpty() && !linkUp && keys > 0;
        }

        /** Returns whether the node is up and is either a primary or a replica that is in sync. */
        public boolean isHealthy() {
            return up && (primary || linkUp);
        }
    }

    /**
     * The memory of a server.
     *
     * @param usedBytes its {@code used_memory}
     * @param limitBytes its {@code maxmemory}; 0 if there is none
     */
    public record Memory(long usedBytes, long limitBytes) {}

    /**
     * A long-running operation of the coordinators.
     *
     * @param id the operation ID
     * @param kind for example {@code add-shard}
     * @param state {@code queued}, {@code running}, {@code paused}, {@code aborting}, {@code done} or {@code aborted}
     * @param code the stable reason code of the last state change
     * @param text a description of the operation
     * @param reason why the operation is in this state; may be empty
     * @param endedAt when the operation finished; empty while it is in progress
     * @param progress the progress of the slot migration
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
        /** Returns whether the operation is waiting for a user to resume or abort it. */
        public boolean isPaused() {
            return state.equals("paused");
        }

        /** Returns whether the operation has neither completed nor been aborted. */
        public boolean isInProgress() {
            return !state.equals("done") && !state.equals("aborted");
        }
    }

    /**
     * The progress of an operation.
     *
     * @param slots the total number of slots to migrate; 0 if the operation migrates none
     * @param slotsDone the number of slots migrated so far
     */
    public record Progress(int slots, int slotsDone) {}

    /** Returns the view of shared coordinators themselves, which no group affects. */
    public CoordinatorsView withoutGroups() {
        String summary = leader.isPresent() ? "The coordinators have a leader." : "The coordinators have no leader.";
        return new CoordinatorsView(leader, version, leader.isPresent(), summary, List.of(), List.of(), List.of());
    }

    /** Returns the nodes of a shard. */
    public List<Node> nodesOf(String shard) {
        return nodes.stream()
                .filter(node -> node.shard().filter(shard::equals).isPresent())
                .toList();
    }

    /** Returns whether the primary of a shard is known to be serving and to hold all data that its replicas hold. */
    public boolean hasHealthyPrimary(String shard) {
        return isPrimaryUp(shard, Set.of(Impact.NONE));
    }

    private boolean hasUndisputedData(String shard) {
        return isPrimaryUp(shard, Set.of(Impact.NONE, Impact.PRIMARY_DEGRADED));
    }

    private boolean isPrimaryUp(String shard, Set<Impact> tolerated) {
        return shards.stream()
                        .filter(each -> each.id().equals(shard) && each.isActive())
                        .anyMatch(each -> each.findings().stream()
                                .map(ShardFinding::impact)
                                .allMatch(tolerated::contains))
                && nodesOf(shard).stream().anyMatch(node -> node.primary() && node.up());
    }

    /** Returns whether the node of an agent is known to hold the data of its shard, or to be a spare that is up. */
    public boolean hasJoined(String agent) {
        return leader.isPresent()
                && node(agent)
                        .filter(node -> node.shard()
                                .map(shard -> node.isHealthy() && hasUndisputedData(shard))
                                .orElse(node.up()))
                        .isPresent();
    }

    /** Returns the node of an agent. */
    public Optional<Node> node(String agent) {
        return nodes.stream().filter(node -> node.agent().equals(agent)).findFirst();
    }
}
