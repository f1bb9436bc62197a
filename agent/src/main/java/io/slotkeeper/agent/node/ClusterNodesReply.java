package io.slotkeeper.agent.node;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LooseEnds;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What {@code CLUSTER NODES} says.
 *
 * @param lines one for each node, in the node's order
 */
public record ClusterNodesReply(List<ClusterNodeLine> lines) {
    public ClusterNodesReply {
        lines = List.copyOf(lines);
    }

    /**
     * Parses the reply.
     *
     * @throws IllegalArgumentException for a line of another form, or when the node does not list itself
     */
    public static ClusterNodesReply parse(String text) {
        ClusterNodesReply reply = new ClusterNodesReply(text.lines()
                .filter(line -> !line.isBlank())
                .map(ClusterNodeLine::parse)
                .toList());
        if (reply.lines.stream().noneMatch(ClusterNodeLine::myself)) {
            throw new IllegalArgumentException("CLUSTER NODES does not list the node that was asked");
        }
        return reply;
    }

    /** The line about the node that was asked. */
    public ClusterNodeLine myself() {
        return first(ClusterNodeLine::myself).orElseThrow();
    }

    /**
     * The primary that the node follows. None when it looks for its primary where that one no longer is: Redis corrects its list
     * of nodes by gossip, but not the address that it copies from, and tries the old one for ever. Only the host tells that: of a node that
     * has a port with TLS and one without, the list names the one that suits whoever asks, and replication may use the other. {@code
     * CopiedAddress} knows more.
     *
     * @param replication INFO replication of the same moment
     */
    public Optional<NodeId> followed(InfoReply replication) {
        Optional<ClusterNodeLine> primary = myself().primary().flatMap(this::node);
        boolean astray = !replication.linkUp()
                && primary.filter(line -> !line.host().isEmpty())
                        .filter(line -> !replication.text("master_host").equals(line.host()))
                        .isPresent();
        return astray ? Optional.empty() : myself().primary();
    }

    /** The line about a node. */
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

    /** Number of nodes it has shaken hands with, itself included. */
    public int knownNodes() {
        return (int) lines.stream().filter(ClusterNodeLine::known).count();
    }

    /** What should not last. */
    public LooseEnds looseEnds() {
        return new LooseEnds(
                myself().openSlots(),
                lines.stream()
                        .filter(line -> !line.myself() && !line.inHandshake() && line.unreachable())
                        .map(ClusterNodeLine::id)
                        .toList());
    }

    /** The slots that the node imports, without those that it takes for nobody's. */
    public SlotSet importedFromOwners() {
        SlotSet owned = lines.stream().map(ClusterNodeLine::slots).reduce(SlotSet.empty(), SlotSet::union);
        return myself().imports().intersect(owned);
    }

    /** Who owns which slots; nodes without slots are left out. */
    public Map<NodeId, SlotSet> ownership() {
        return lines.stream()
                .filter(line -> !line.slots().isEmpty())
                .collect(Collectors.toMap(ClusterNodeLine::id, ClusterNodeLine::slots));
    }

    /** Digest of {@link #ownership()}; whether nodes are seen as failed does not matter. */
    public long digest() {
        return ViewDigest.of(ownership());
    }
}
