package io.slotkeeper.cli.process;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.Grouping;
import io.slotkeeper.core.protocol.DrillPermission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A coordinator as the command line describes it.
 *
 * @param id stable name, for example {@code c1}
 * @param membership how it joins; its host is bound for everything
 * @param ports where it serves
 * @param peers Raft address of every coordinator by id, its own included
 * @param dataDir Raft log and snapshots
 * @param replacement when it stands in for one of this id whose data directory is lost
 * @param keepWayBack write nothing that the release before could not read
 * @param wanted the cluster to form
 * @param drills which faults it makes on purpose, or has its agents make
 * @param access how REST, the stream and the bridge are guarded
 * @param topology the port for clients of Redis Cluster and of Sentinel
 * @param notifications who is told of what happens
 */
public record CoordinatorSettings(
        String id,
        JoinSettings membership,
        Ports ports,
        Map<String, String> peers,
        Path dataDir,
        Replacement replacement,
        boolean keepWayBack,
        Wanted wanted,
        DrillPermission drills,
        AccessOptions access,
        TopologyOptions topology,
        NotifyOptions notifications) {
    /** Copies the map. */
    public CoordinatorSettings {
        peers = Map.copyOf(peers);
    }

    /**
     * Where it serves.
     *
     * @param http REST, WebSocket, metrics
     * @param raft consensus
     * @param bridge TCP bridge of the event bus; 0 for none
     * @param eventBus clustered Vert.x applications; 0 for any free port
     */
    public record Ports(int http, int raft, int bridge, int eventBus) {}

    /**
     * The cluster to form and how to guard it.
     *
     * @param shards 1 to 500
     * @param replicas per shard, 0 to 5
     * @param grouping which nodes become one shard
     * @param adopt form none: one that runs is to be observed or adopted
     * @param failoverMinInterval shortest time between two failovers of one shard
     * @param silence what is done about primaries that are not heard
     * @param loss what is done about shards whose nodes are all gone
     * @param nodes what is done about nodes and slots that are not as the map says
     * @param migration budgets for moving slots
     */
    public record Wanted(
            int shards,
            int replicas,
            Grouping grouping,
            boolean adopt,
            Duration failoverMinInterval,
            Silence silence,
            Loss loss,
            Differences nodes,
            MigrationOptions migration) {}

    /**
     * What is done about nodes and slots that are not as the map says.
     *
     * @param foreignChange about slots that somebody moves by other means
     * @param spares about nodes that are in no shard
     */
    public record Differences(ForeignChangePolicy foreignChange, SparePolicy spares) {
        /** The defaults of the flags. */
        public static final Differences USUAL = new Differences(ForeignChangePolicy.REVERT, SparePolicy.WAIT);
    }

    /**
     * What is done about shards whose nodes are all gone.
     *
     * @param reassign whether their slots go to the other shards
     * @param after how long they must have been gone
     */
    public record Loss(boolean reassign, Duration after) {
        /** The defaults of the flags. */
        public static final Loss USUAL = new Loss(false, Duration.ofMinutes(1));
    }

    /**
     * What is done about primaries that are not heard.
     *
     * @param lease how long a primary may accept writes that nobody renews the right of
     * @param promotePartitioned whether one is replaced that a replica's agent still reaches
     * @param writeSafety what stops a primary that is cut off
     */
    public record Silence(Duration lease, boolean promotePartitioned, WriteSafety writeSafety) {
        /** The defaults of the flags, but for the write safety. */
        public static Silence usual(WriteSafety writeSafety) {
            return new Silence(Duration.ofSeconds(1), false, writeSafety);
        }
    }
}
