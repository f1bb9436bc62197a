package io.slotkeeper.agent.node;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A parsed {@code CLUSTER NODES} reply.
 *
 * @param lines one line per node, in the order of the reply
 */
public record ClusterNodesReply(List<ClusterNodeLine> lines) {
    public ClusterNodesReply {
        lines = List.copyOf(lines);
    }

    /**
     * Parses the reply.
     *
     * @throws IllegalArgumentException if a line is malformed or the node does not list itself
     */
    public static ClusterNodesReply parse(String text) {
        ClusterNodesReply reply = new ClusterNodesReply(text.lines()
                .filter(line -> !line.isBlank())
                .map(ClusterNodeLine::parse)
                .toList());
        if (reply.lines.stream().noneMatch(ClusterNodeLine::myself)) {
            throw new IllegalArgumentException("CLUSTER NODES has no line with the myself flag");
        }
        return reply;
    }

    /** Returns the line that describes the queried node. */
    public ClusterNodeLine myself() {
        return first(ClusterNodeLine::myself).orElseThrow();
    }

    /**
     * Returns the primary from which the node replicates; empty if the node still connects to an outdated address of
     * that primary. Redis updates its node table through gossip but not its replication address, and retries the old
     * address forever.
     *
     * <p>Only the host is compared. If a node has both a TLS port and a plain port, the table shows the one that
     * matches the caller's connection, and replication may use the other. {@code PrimaryAddressTracker} also detects
     * port changes.
     *
     * @param replication {@code INFO replication} from the same moment
     */
    public Optional<NodeId> followedPrimary(InfoReply replication) {
        Optional<ClusterNodeLine> primary = myself().primary().flatMap(this::node);
        boolean staleAddress = !replication.linkUp()
                && primary.filter(line -> !line.host().isEmpty())
                        .filter(line -> !replication.text("master_host").equals(line.host()))
                        .isPresent();
        return staleAddress ? Optional.empty() : myself().primary();
    }

    /** Returns the line that describes the given node. */
    public Optional<ClusterNodeLine> node(NodeId id) {
        return first(line -> line.id().equals(id));
    }

    private Optional<ClusterNodeLine> first(Predicate<ClusterNodeLine> wanted) {
        for (ClusterNodeLine line : lines) {
            if (wanted.test(line)) {
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    /** Returns the number of nodes with a completed handshake, including the queried node. */
    public int knownNodes() {
        return (int) lines.stream().filter(ClusterNodeLine::known).count();
    }

    /** Returns a digest of the nodes that {@link #knownNodes()} counts. */
    public long knownNodesDigest() {
        return ViewDigest.ofNodes(lines.stream()
                .filter(ClusterNodeLine::known)
                .map(ClusterNodeLine::id)
                .toList());
    }

    /** Returns a digest of the hosts of all slot owners; empty for a single node, which never learns its own. */
    public Optional<Long> ownerAddressesDigest() {
        Map<NodeId, String> hosts = lines.stream()
                .filter(line -> !line.slots().isEmpty())
                .collect(Collectors.toMap(ClusterNodeLine::id, ClusterNodeLine::host));
        return lines.size() == 1 && myself().host().isEmpty()
                ? Optional.empty()
                : Optional.of(ViewDigest.ofHosts(hosts));
    }

    /** Returns the conditions that should be temporary: IMPORTING or MIGRATING slots, and unreachable nodes. */
    public TopologyAnomalies anomalies() {
        return new TopologyAnomalies(
                myself().openSlots(),
                lines.stream()
                        .filter(line -> !line.myself() && !line.inHandshake() && line.unreachable())
                        .map(ClusterNodeLine::id)
                        .toList());
    }

    /** Returns the node's IMPORTING slots, except those that have no owner in its view. */
    public SlotSet importedFromOwners() {
        return myself().importingSlots().intersect(assignedSlots());
    }

    /** Returns the slots that have an owner. */
    public SlotSet assignedSlots() {
        return lines.stream().map(ClusterNodeLine::slots).reduce(SlotSet.empty(), SlotSet::union);
    }

    /** Returns the slots of each node. Nodes without slots are omitted. */
    public Map<NodeId, SlotSet> ownership() {
        return lines.stream()
                .filter(line -> !line.slots().isEmpty())
                .collect(Collectors.toMap(ClusterNodeLine::id, ClusterNodeLine::slots));
    }

    /** Returns a digest of {@link #ownership()}. Failure flags do not affect the digest. */
    public long digest() {
        return ViewDigest.of(ownership());
    }
}
