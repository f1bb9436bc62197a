package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.Sites;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How well a site could take over each shard.
 *
 * @param secondSite the zone that is the second site; empty if there is none
 */
public record SiteReadiness(String secondSite, List<Row> shards) {
    /**
     * One shard.
     *
     * @param successor the site's most current node, which is the primary itself if that is in the site
     */
    public record Row(String shard, NodeStatus primary, Optional<NodeStatus> successor) {
        public boolean isServedBySite() {
            return successor.filter(primary::equals).isPresent();
        }

        /** Returns whether a switchover is possible as far as the primary is concerned. */
        public boolean isPrimaryReachable() {
            return primary.agentAlive() && primary.process() == ProcessState.UP;
        }

        /** Returns the bytes that the successor lacks of the primary's last reported offset; -1 if that is unknown. */
        public long lagBytes() {
            return isServedBySite() ? 0 : successor.map(NodeStatus::lagBytes).orElse(-1L);
        }

        /** Returns why the site does not have all but the latest writes, as a clause. */
        public Optional<String> problem() {
            return successor.isEmpty()
                    ? Optional.of("it has no node in that site")
                    : successor
                            .filter(node -> !node.isInSync())
                            .map(node -> node.agent() + (node.agentAlive() ? " is not in sync" : " is unreachable"));
        }
    }

    /**
     * Returns the readiness of a site.
     *
     * @param zone a zone of that site; empty for the site that does not have the shard's primary
     */
    public static SiteReadiness of(ClusterOverview overview, Sites sites, Optional<String> zone) {
        Map<String, NodeStatus> nodes = overview.nodes().stream()
                .collect(Collectors.toMap(NodeStatus::agent, node -> node, (first, _) -> first));
        List<Shard> shards = overview.shards().stream().map(ShardStatus::shard).toList();
        String second = sites.zone().isEmpty() ? standbyZone(shards, nodes) : sites.zone();
        return new SiteReadiness(
                second,
                shards.stream()
                        .filter(shard -> nodes.containsKey(shard.primary().agent()))
                        .map(shard -> {
                            boolean inSecond = zone.map(second::equals)
                                    .orElse(!shard.primary().zone().equals(second));
                            return row(shard, nodes, node -> node.zone().equals(second) == inSecond, zone);
                        })
                        .toList());
    }

    /** Until a site is declared, it is a zone that has only standbys, and one of each shard. */
    private static String standbyZone(List<Shard> shards, Map<String, NodeStatus> nodes) {
        return shards.stream()
                .limit(1)
                .flatMap(Shard::nodes)
                .map(Node::zone)
                .filter(zone -> shards.stream().allMatch(shard -> {
                    List<Node> inZone = shard.nodes()
                            .filter(node -> node.zone().equals(zone))
                            .toList();
                    return !inZone.isEmpty() && inZone.stream().allMatch(node -> isStandby(nodes.get(node.agent())));
                }))
                .findFirst()
                .orElse("");
    }

    private static boolean isStandby(NodeStatus node) {
        return node != null && node.priority() == 0;
    }

    private static Row row(Shard shard, Map<String, NodeStatus> nodes, Predicate<Node> inSite, Optional<String> zone) {
        NodeStatus primary = nodes.get(shard.primary().agent());
        Optional<NodeStatus> successor = inSite.test(shard.primary())
                ? Optional.of(primary)
                : shard.replicas().stream()
                        .filter(inSite)
                        .flatMap(node -> Optional.ofNullable(nodes.get(node.agent())).stream())
                        .max(Comparator.comparing(NodeStatus::agentAlive)
                                .thenComparing(NodeStatus::isInSync)
                                .thenComparingLong(node -> node.isInSync() && primary.agentAlive() ? 0 : offsetOf(node))
                                .thenComparing(
                                        node -> node.node().map(Node::zone).equals(zone)));
        return new Row(shard.id(), primary, successor);
    }

    private static long offsetOf(NodeStatus node) {
        return node.reportedState().map(state -> state.offset()).orElse(-1L);
    }

    /** Returns the lag of the shard that is furthest behind, as far as it is known. */
    public long maxLagBytes() {
        return shards.stream().mapToLong(Row::lagBytes).reduce(0, Math::max);
    }
}
