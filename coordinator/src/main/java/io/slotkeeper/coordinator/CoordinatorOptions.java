package io.slotkeeper.coordinator;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.DrillPermission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The startup settings of a coordinator.
 *
 * @param id the stable ID within the group, e.g. {@code c1}
 * @param host the address that all ports bind to
 * @param httpPort the port for REST, WebSocket and metrics; 0 selects any free port
 * @param clusterPort the Hazelcast port
 * @param seeds {@code host:port} of the Hazelcast members to contact
 * @param peers the Raft address of every coordinator of the group by ID, including this coordinator
 * @param dataDir the directory of the Raft log and its snapshots; created if missing
 * @param bridgePort the port of the TCP event-bus bridge; 0 disables the bridge
 * @param eventBusPort the port at which applications reach the event bus; 0 selects any free port
 * @param zone the zone of the second site if this coordinator belongs to its group, and else empty
 * @param replacement when this coordinator replaces one with the same ID whose data directory was lost
 * @param drills the faults that this coordinator or its agents may inject on request
 * @param access authentication and encryption of REST, the stream and the bridge
 * @param identity the certificates with which agents and coordinators authenticate each other; if empty, any process
 *     that reaches their ports is trusted
 * @param topology the port for Redis Cluster and Sentinel clients
 * @param notifications where to send notifications, and for which history events
 * @param control the settings of the control loop
 * @param clusterName the name that the status and the dashboard display; it has no other effect
 */
public record CoordinatorOptions(
        String id,
        String host,
        int httpPort,
        int clusterPort,
        List<String> seeds,
        Map<String, String> peers,
        Path dataDir,
        int bridgePort,
        int eventBusPort,
        String zone,
        Replacement replacement,
        DrillPermission drills,
        AccessOptions access,
        Optional<ClusterIdentity> identity,
        TopologyOptions topology,
        NotifyOptions notifications,
        ControlOptions control,
        Optional<String> clusterName) {
    private static final int MAX_PEERS = 5;

    public CoordinatorOptions {
        Objects.requireNonNull(id);
        Objects.requireNonNull(host);
        Objects.requireNonNull(dataDir);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(replacement);
        Objects.requireNonNull(drills);
        Objects.requireNonNull(access);
        Objects.requireNonNull(identity);
        Objects.requireNonNull(topology);
        Objects.requireNonNull(notifications);
        Objects.requireNonNull(control);
        Objects.requireNonNull(clusterName);
        seeds = List.copyOf(seeds);
        peers = Map.copyOf(peers);
        if (!peers.containsKey(id)) {
            throw new IllegalArgumentException("--peers lists " + peers.keySet() + " but not '" + id
                    + "'; --peers must list this coordinator too");
        }
        if (peers.size() > MAX_PEERS) {
            throw new IllegalArgumentException("--peers lists " + peers.size()
                    + " coordinators; more than 5 slow down every decision without adding safety: list 1, 3 or 5");
        }
        if (Set.copyOf(peers.values()).size() < peers.size()) {
            throw new IllegalArgumentException(
                    "--peers " + new TreeMap<>(peers) + " has one address twice; each coordinator needs its own");
        }
        if (replacement != Replacement.NEVER && peers.size() == 1) {
            throw new IllegalArgumentException("--replace copies the Raft log from the other coordinators, but"
                    + " --peers lists only this one; restore the data directory from a backup");
        }
        if (peers.size() % 2 == 0) {
            throw new IllegalArgumentException("a group of " + peers.size()
                    + " coordinators tolerates no more failures than a group of " + (peers.size() - 1)
                    + "; --peers must list 1, 3 or 5");
        }
    }
}
