package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.EarlyOptional;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Objects;
import java.util.Optional;

/**
 * What a node said of itself and its cluster when it last answered.
 *
 * @param id its cluster node id
 * @param runId drawn by the process at start; another one means a restart
 * @param serverVersion e.g. {@code 7.0.15}
 * @param role primary or replica
 * @param primary the primary it follows, when it is a replica
 * @param replicationId id of the data set's history ({@code master_replid})
 * @param offset replication offset in bytes: what a primary has written, what a replica has received
 * @param linkUp replica: the link to its primary is up
 * @param synced replica: it holds a complete data set, so the first sync is over and none is running
 * @param keys number of keys in database 0
 * @param configEpoch Redis config epoch
 * @param slots the slots that it believes to own
 * @param viewDigest digest of all slot ownership it believes in, see {@link ViewDigest}
 * @param knownNodes number of cluster nodes it knows and has shaken hands with, itself included
 * @param looseEnds what in its view of the cluster should not last
 * @param clusterOk {@code cluster_state:ok}
 * @param fenced it refuses writes because it was told to ({@code min-replicas-to-write 255})
 * @param syncHeld full syncs are blocked until {@link Order.AllowSync}; {@link #syncGuard()} says why
 * @param configured the settings that Slotkeeper needs are in force
 * @param config the settings that Slotkeeper changes, as they are now
 * @param redundancy whether its writes depend on its replicas
 * @param resumed where the data ended that its process read from disk as a primary, unless it has copied other data since
 */
public record NodeView(
        NodeId id,
        String runId,
        String serverVersion,
        NodeRole role,
        @EarlyOptional Optional<NodeId> primary,
        String replicationId,
        long offset,
        boolean linkUp,
        boolean synced,
        long keys,
        long configEpoch,
        SlotSet slots,
        long viewDigest,
        int knownNodes,
        LooseEnds looseEnds,
        boolean clusterOk,
        boolean fenced,
        boolean syncHeld,
        boolean configured,
        NodeConfig config,
        Redundancy redundancy,
        Resumed resumed) {
    /** What every release of Valkey tells as its version of Redis. */
    public static final String VERSION_OF_VALKEY = "7.2.4";

    /** How far a {@code PING} in the replication stream moves the offset; there is at most one a second. */
    public static final long SIGN_OF_LIFE_BYTES = 14;

    public NodeView {
        Objects.requireNonNull(id);
        Objects.requireNonNull(runId);
        Objects.requireNonNull(role);
        Objects.requireNonNull(primary);
        Objects.requireNonNull(slots);
        Objects.requireNonNull(looseEnds);
        Objects.requireNonNull(config);
        Objects.requireNonNull(redundancy);
        Objects.requireNonNull(resumed);
    }

    /**
     * Whether this primary has started from an old dump, and a replica has more of what was written after it. The offsets of both go on
     * from the dump's, so the one with the higher one has taken more.
     */
    public boolean lacksWritesOf(NodeView replica) {
        return !resumed.replicationId().isEmpty()
                && resumed.replicationId().equals(replica.replicationId())
                && replica.offset() >= resumed.offset()
                && replica.offset() > offset;
    }

    /** A primary that has started as one, from whatever was on its disk, and that nobody has allowed yet to feed its replicas. */
    public boolean isUnproven() {
        return role == NodeRole.PRIMARY && syncGuard() == SyncGuard.UNVERIFIED;
    }

    /** A primary that was elected since it started, and that nobody has allowed yet to feed its replicas. */
    public boolean isElected() {
        return role == NodeRole.PRIMARY && syncGuard() == SyncGuard.ELECTED;
    }

    /** Whether the node serves full syncs, and why not. {@link #syncHeld} has precedence: the agent reports it while it is still setting the guard. */
    public SyncGuard syncGuard() {
        SyncGuard stored = SyncGuard.of(config.syncDelaySeconds());
        if (syncHeld == stored.awaitsLeader()) {
            return stored;
        }
        return syncHeld ? SyncGuard.UNVERIFIED : SyncGuard.OPEN;
    }

    /** Of a primary: it is fenced, has just started, or has lost touch with most of the others. */
    public boolean refusesWrites() {
        return fenced || !clusterOk;
    }

    /** Whether the version implies the capability. A view cannot tell Valkey from Redis 7.2.4; {@link Heartbeat#capabilities} can. */
    public boolean implies(Capability capability) {
        return capability.isIn(ServerRelease.ofRedisVersion(serverVersion));
    }

    public boolean mayBeValkey() {
        return implies(Capability.VALKEY_CLUSTER);
    }

    public boolean spreadsBans() {
        return implies(Capability.SPREADS_BANS);
    }

    /** Whether a takeover may delete keys of slots that the node does not own: Redis 8.4 does for those that its primary last moved by itself. */
    public boolean mayTrimAtTakeover() {
        return implies(Capability.MAY_HIDE_KEYS);
    }

    /** A primary that owns slots of a shard; any primary if the shard has none. */
    public boolean isPrimaryOf(SlotSet shard) {
        return role == NodeRole.PRIMARY && (shard.isEmpty() || slots.intersects(shard));
    }

    /** Whether it says what an earlier view has said, but for how much was written. */
    public boolean repeats(NodeView earlier) {
        return (keys == 0) == (earlier.keys == 0) && isAlikeButForProgress(earlier);
    }

    /** Spelled out: this is asked for every heartbeat, and without the optimising compiler a record's own {@code equals} takes ten times as long. */
    boolean isAlikeButForProgress(NodeView other) {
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
                && viewDigest == other.viewDigest
                && knownNodes == other.knownNodes
                && Objects.equals(looseEnds, other.looseEnds)
                && clusterOk == other.clusterOk
                && fenced == other.fenced
                && syncHeld == other.syncHeld
                && configured == other.configured
                && Objects.equals(config, other.config)
                && Objects.equals(redundancy, other.redundancy)
                && Objects.equals(resumed, other.resumed);
    }

    NodeView withProgress(long otherOffset, long otherKeys) {
        return new NodeView(
                id,
                runId,
                serverVersion,
                role,
                primary,
                replicationId,
                otherOffset,
                linkUp,
                synced,
                otherKeys,
                configEpoch,
                slots,
                viewDigest,
                knownNodes,
                looseEnds,
                clusterOk,
                fenced,
                syncHeld,
                configured,
                config,
                redundancy,
                resumed);
    }
}
