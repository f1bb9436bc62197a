package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.transfer.node.NodeAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads what a Sentinel monitors. */
public final class SentinelSet {
    /** The settings of a group that {@code SENTINEL SET} always accepts. */
    public static final List<String> SETTINGS =
            List.of("quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs");

    private SentinelSet() {}

    /** A group with its servers, the primary first, and all its Sentinels. */
    public record Monitored(
            String name, List<NodeAddress> servers, List<NodeAddress> sentinels, Map<String, String> settings) {}

    /**
     * Returns the groups of a Sentinel by name. Blocks.
     *
     * @throws io.slotkeeper.commandline.CommandFailure if the Sentinel does not answer or refuses the login
     */
    public static List<Monitored> read(NodeAddress address, NodeAccess access) {
        Sentinel sentinel = new Sentinel(address, access);
        sentinel.runId();
        List<Monitored> groups = new ArrayList<>();
        for (SentinelEntry group : sentinel.groups()) {
            Map<String, String> settings = group.settings();
            settings.keySet().retainAll(SETTINGS);
            groups.add(new Monitored(
                    group.name(),
                    Stream.concat(Stream.of(group.address()), sentinel.replicas(group.name()).stream())
                            .toList(),
                    Stream.concat(Stream.of(address), sentinel.peers(group.name()).stream())
                            .toList(),
                    settings));
        }
        groups.sort(Comparator.comparing(Monitored::name));
        return groups;
    }
}
