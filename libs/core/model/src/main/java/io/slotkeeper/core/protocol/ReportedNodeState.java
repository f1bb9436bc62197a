package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.LegacyOptional;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state that a node reported about itself and its cluster in its latest reply.
 *
 * @param id the cluster node id
 * @param runId the run ID, which changes with every restart
 * @param serverVersion the version, such as {@code 7.0.15}
 * @param role primary or replica
 * @param primary for a replica: the primary that it replicates from
 * @param replicationId {@code master_replid}
 * @param offset the replication offset in bytes: the amount that a primary has written, or that a replica has received
 * @param linkUp for a replica: its replication link is up
 * @param synced for a replica: it holds a complete data set, because its first sync has finished and no sync is running
 * @param keys the number of keys; in cluster mode, those in database 0
 * @param configEpoch the Redis config epoch
 * @param slots the slots that the node claims; without cluster mode, all slots for a primary and none for a replica
 * @param viewDigest a digest of the node's view of all slot owners; see {@link ViewDigest}
 * @param knownNodes the number of cluster nodes that have completed a handshake with the node, including itself; 0 without cluster mode
 * @param anomalies the node's open slots and disconnected peers
 * @param clusterOk {@code cluster_state:ok}
 * @param fenced the node rejects writes because it is fenced ({@code min-replicas-to-write 255})
 * @param fullSyncBlocked full syncs are blocked until {@link AgentCommand.AllowSync}; {@link #syncGuard()} gives the reason
 * @param configured the settings that Slotkeeper requires are in effect
 * @param config the current values of the settings that Slotkeeper changes
 * @param replicaRequirement how many replicas a write needs, and how many are available
 * @param resumePoint the end of the data that the process loaded from disk as a primary, unless a full sync has replaced
 *     that data since
 */
public record ReportedNodeState(
        NodeId id,
        String runId,
        String serverVersion,
        NodeRole role,
        @LegacyOptional Optional<NodeId> primary,
        String replicationId,
        long offset,
        boolean linkUp,
        boolean synced,
        long keys,
        long configEpoch,
        SlotSet slots,
        long viewDigest,
        int knownNodes,
        TopologyAnomalies anomalies,
        boolean clusterOk,
        boolean fenced,
        boolean fullSyncBlocked,
        boolean configured,
        NodeConfig config,
        ReplicaRequirement replicaRequirement,
        ResumePoint resumePoint) {
    /** The {@code redis_version} that every Valkey release reports. */
    public static final String VERSION_OF_VALKEY = "7.2.4";

    /**
     * The number of bytes by which a {@code PING} in the replication stream advances the offset. A primary sends at
     * most one per second.
     */
    public static final long PING_BYTES = 14;

    public ReportedNodeState {
        Objects.requireNonNull(id);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(role);
        Objects.requireNonNull(primary);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(anomalies);
        Objects.requireNonNull(config);
        Objects.requireNonNull(replicaRequirement);
        Objects.requireNonNull(resumePoint);
    }

    /**
     * Returns whether this node started as a primary with the data on its disk, and the leader has not enabled full
     * syncs yet.
     */
    public boolean isUnverified() {
        return role == NodeRole.PRIMARY && syncGuard() == SyncGuard.UNVERIFIED;
    }

    /** Returns whether this primary was elected after it started, and the leader has not enabled full syncs yet. */
    public boolean isElected() {
        return role == NodeRole.PRIMARY && syncGuard() == SyncGuard.ELECTED;
    }

    /**
     * Returns whether the node serves full syncs, and if not, why. {@link #fullSyncBlocked} takes precedence, because the
     * agent reports it while it is still setting the guard.
     */
    public SyncGuard syncGuard() {
        SyncGuard stored = SyncGuard.of(config.syncDelaySeconds());
        if (fullSyncBlocked == stored.awaitsLeader()) {
            return stored;
        }
        return fullSyncBlocked ? SyncGuard.UNVERIFIED : SyncGuard.OPEN;
    }

    /**
     * Returns whether this primary rejects writes: it is fenced, has just started, or cannot reach most other
     * primaries.
     */
    public boolean refusesWrites() {
        return fenced || !clusterOk;
    }

    /**
     * Returns whether the reported version implies the capability. The version cannot distinguish Valkey from Redis
     * 7.2.4; {@link Heartbeat#capabilities} can.
     */
    public boolean implies(Capability capability) {
        return capability.isIn(ServerRelease.ofRedisVersion(serverVersion));
    }

    public boolean mayBeValkey() {
        return implies(Capability.VALKEY_CLUSTER);
    }

    public boolean propagatesForget() {
        return implies(Capability.SPREADS_BANS);
    }

    /**
     * Returns whether a takeover may delete keys of slots that the node does not own. Redis 8.4 does so for the slots
     * of its primary's last atomic migration.
     */
    public boolean mayTrimAtTakeover() {
        return implies(Capability.MAY_HIDE_KEYS);
    }

    /**
     * Returns whether this node is a primary that owns some of a shard's slots. If the shard has no slots, any primary
     * qualifies.
     */
    public boolean isPrimaryOf(SlotSet shard) {
        return role == NodeRole.PRIMARY && (shard.isEmpty() || slots.intersects(shard));
    }

    /**
     * Returns whether the node's own state is unchanged since the earlier one, apart from the write progress. Every node
     * notices when another one fails or is promoted, and no decision is waiting for that. Only the slot owners that an
     * empty node knows count as its own state, because a shard is not formed until they are right.
     */
    public boolean isUnchangedSince(ReportedNodeState earlier) {
        return (keys == 0) == (earlier.keys == 0)
                && (keys > 0 || viewDigest == earlier.viewDigest)
                && hasSameOwnState(earlier);
    }

    /** Returns whether both states show the same slot owners and the same disconnected peers. */
    public boolean hasSamePeerView(ReportedNodeState other) {
        return viewDigest == other.viewDigest
                && anomalies.disconnectedPeers().equals(other.anomalies.disconnectedPeers());
    }

    /**
     * Compares all fields except the offset, the key count and those of {@link #hasSamePeerView}. Written by hand because
     * it runs for every heartbeat, and a record's generated {@code equals} is ten times slower without the optimizing
     * compiler.
     */
    boolean hasSameOwnState(ReportedNodeState other) {
        return Objects.equals(id, other.id)
                && runId.equals(other.runId)
                && serverVersion.equals(other.serverVersion)
                && role == other.role
                && primary.equals(other.primary)
                && replicationId.equals(other.replicationId)
                && linkUp == other.linkUp
                && synced == other.synced
                && configEpoch == other.configEpoch
                && Objects.equals(slots, other.slots)
                && knownNodes == other.knownNodes
                && anomalies.openSlots().equals(other.anomalies.openSlots())
                && clusterOk == other.clusterOk
                && fenced == other.fenced
                && fullSyncBlocked == other.fullSyncBlocked
                && configured == other.configured
                && Objects.equals(config, other.config)
                && Objects.equals(replicaRequirement, other.replicaRequirement)
                && Objects.equals(resumePoint, other.resumePoint);
    }

    /** Returns whether the server runs without cluster mode. */
    public boolean isStandalone() {
        return knownNodes == 0;
    }

    /** Returns a copy that names another node as this replica's primary. */
    public ReportedNodeState withPrimary(NodeId other) {
        return with(Optional.of(other), offset, keys, viewDigest, anomalies);
    }

    ReportedNodeState withProgress(long otherOffset, long otherKeys) {
        return with(primary, otherOffset, otherKeys, viewDigest, anomalies);
    }

    ReportedNodeState withPeerView(long digest, List<NodeId> disconnectedPeers) {
        return with(primary, offset, keys, digest, new TopologyAnomalies(anomalies.openSlots(), disconnectedPeers));
    }

    private ReportedNodeState with(
            Optional<NodeId> otherPrimary,
            long otherOffset,
            long otherKeys,
            long otherDigest,
            TopologyAnomalies otherAnomalies) {
        return new ReportedNodeState(
                id,
                runId,
                serverVersion,
                role,
                otherPrimary,
                replicationId,
                otherOffset,
                linkUp,
                synced,
                otherKeys,
                configEpoch,
                slots,
                otherDigest,
                knownNodes,
                otherAnomalies,
                clusterOk,
                fenced,
                fullSyncBlocked,
                configured,
                config,
                replicaRequirement,
                resumePoint);
    }
}
