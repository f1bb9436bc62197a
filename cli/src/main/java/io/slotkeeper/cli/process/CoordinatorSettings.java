package io.slotkeeper.cli.process;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.Grouping;
import io.slotkeeper.core.protocol.DrillPermission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of a coordinator, as parsed from its flags.
 *
 * @param id the stable name, for example {@code c1}
 * @param membership how the coordinator joins the others; all ports bind to its host
 * @param ports the ports that the coordinator listens on
 * @param peers the Raft address of every coordinator by ID, including this one
 * @param dataDir the directory for the Raft log and snapshots
 * @param replacement when this coordinator replaces one with the same ID whose data directory is lost
 * @param cluster the cluster to form, and its policies
 * @param drills which faults the coordinator and its agents may inject
 * @param access the tokens and TLS settings of the REST API, the stream and the bridge
 * @param topology the port for Redis Cluster and Sentinel clients
 * @param notifications where history events are sent
 * @param clusterName the display name of the cluster
 * @param standbySite the zone of the second site if this coordinator belongs to its group, and else empty
 */
public record CoordinatorSettings(
        String id,
        JoinSettings membership,
        Ports ports,
        Map<String, String> peers,
        Path dataDir,
        Replacement replacement,
        ClusterSpec cluster,
        DrillPermission drills,
        AccessOptions access,
        TopologyOptions topology,
        NotifyOptions notifications,
        Optional<String> clusterName,
        String standbySite) {
    /** Copies the map. */
    public CoordinatorSettings {
        peers = Map.copyOf(peers);
    }

    /**
     * The ports that a coordinator listens on.
     *
     * @param http REST, WebSocket and metrics
     * @param raft Raft
     * @param bridge the event bus TCP bridge; 0 to disable
     * @param eventBus the event bus for clustered Vert.x applications; 0 for any free port
     */
    public record Ports(int http, int raft, int bridge, int eventBus) {}

    /**
     * The cluster to form, and its policies.
     *
     * @param shards 1 to 500; empty if the operator has named no number
     * @param replicas replicas per shard, 0 to 5
     * @param grouping how nodes are grouped into shards
     * @param adopt whether to wait for a running cluster to be observed or adopted, instead of forming one
     * @param failoverMinInterval the minimum time between two failovers of one shard
     * @param fencing the policy for unreachable primaries
     * @param shardLoss the policy for shards whose nodes are all down
     * @param drift the policies for nodes and slots that differ from the slot map
     * @param migration the limits for slot migrations
     * @param preference where primaries should run
     * @param backupMaxAge the age at which the newest good backup is overdue; 0 for never
     */
    public record ClusterSpec(
            OptionalInt shards,
            int replicas,
            Grouping grouping,
            boolean adopt,
            Duration failoverMinInterval,
            FencingSettings fencing,
            ShardLossSettings shardLoss,
            DriftSettings drift,
            MigrationOptions migration,
            PreferenceSettings preference,
            Duration backupMaxAge) {
        public static final int DEFAULT_SHARDS = 3;
    }

    /**
     * Where primaries should run.
     *
     * @param zone the preferred zone; empty for none
     * @param failbackAfter how long a shard must be healthy before it switches over to a preferred replica; 0 for never
     */
    public record PreferenceSettings(String zone, Duration failbackAfter) {
        /** The defaults of the flags. */
        public static final PreferenceSettings DEFAULTS = new PreferenceSettings("", Duration.ZERO);
    }

    /**
     * The policies for nodes and slots that differ from the slot map.
     *
     * @param foreignChange the policy for changes made outside Slotkeeper
     * @param spares the policy for nodes that belong to no shard
     */
    public record DriftSettings(ForeignChangePolicy foreignChange, SparePolicy spares) {
        /** The defaults of the flags. */
        public static final DriftSettings DEFAULTS = new DriftSettings(ForeignChangePolicy.REVERT, SparePolicy.WAIT);
    }

    /**
     * The policy for shards whose nodes are all down.
     *
     * @param reassign whether their slots are reassigned to the other shards
     * @param after how long the nodes must be down first
     * @param disposable the groups and shards whose data may be lost
     */
    public record ShardLossSettings(boolean reassign, Duration after, DisposableData disposable) {
        /** The defaults of the flags. */
        public static final ShardLossSettings DEFAULTS =
                new ShardLossSettings(false, Duration.ofMinutes(1), DisposableData.NONE);
    }

    /**
     * The policy for unreachable primaries.
     *
     * @param lease how long a primary may accept writes without a lease renewal
     * @param promotePartitioned whether to fail over a primary that a replica's agent can still reach
     * @param writeSafety how acknowledged writes are protected
     * @param uncleanRecovery whether a shard continues with the newest data when no node provably has all confirmed writes
     */
    public record FencingSettings(
            Duration lease, boolean promotePartitioned, WriteSafety writeSafety, boolean uncleanRecovery) {
        /** Returns the flags' defaults, with the given write safety. */
        public static FencingSettings defaults(WriteSafety writeSafety) {
            return new FencingSettings(
                    Duration.ofMillis(ControlOptions.DEFAULT_LEASE_MILLIS), false, writeSafety, false);
        }
    }
}
