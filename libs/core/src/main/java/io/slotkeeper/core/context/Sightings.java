package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Presence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Who was found at the addresses of nodes, by this coordinator and by the agents of others. Any answer could be a stranger's, who got the
 * address of a node that is lost:
 *
 * <pre>
 * it says that it is the node                                    it is there
 * it says that it is another, or is no such server               it is not there
 * it does not say who it is (a password, a certificate), and
 *     the node that looks has had no connection to the other
 *     one for {@link #STRANGER_AFTER_MILLIS}, and neither has any other that looks    it is not there
 *     else                                                       it is there
 * </pre>
 */
final class Sightings {
    private static final long COUNTS_FOR_MILLIS = 2000;
    /** A node that has just come back has its connections to the others by then. */
    private static final long STRANGER_AFTER_MILLIS = 5000;

    private final Map<NodeId, Probe> probes = new HashMap<>();
    private final Map<Direction, Sighting> sightings = new HashMap<>();

    private record Direction(NodeId from, NodeId to) {}

    private record Probe(Presence found, long atNanos) {}

    /**
     * What an agent found when it was asked to look at another node.
     *
     * @param apartSince since when its own node has had no connection to that one although somebody answers there
     */
    private record Sighting(Presence found, long atNanos, OptionalLong apartSince) {
        boolean isRecent(Moment now) {
            return now.millisSince(atNanos) <= COUNTS_FOR_MILLIS;
        }

        boolean isThere(Moment now) {
            boolean strange = apartSince.isPresent() && now.millisSince(apartSince.getAsLong()) > STRANGER_AFTER_MILLIS;
            return found == Presence.ITSELF || (found == Presence.SOMEBODY && !strange);
        }
    }

    /** This coordinator has asked. */
    void probed(NodeId node, Presence found, Moment now) {
        probes.put(node, new Probe(found, now.nanos()));
    }

    /**
     * An agent has asked.
     *
     * @param view what its own node last said
     */
    void looked(NodeId from, NodeId to, Presence found, Optional<NodeView> view, Moment now) {
        boolean apart = found == Presence.SOMEBODY
                && view.filter(v -> !v.linkUp() && v.looseEnds().lostPeers().contains(to))
                        .isPresent();
        OptionalLong before = Optional.ofNullable(sightings.get(new Direction(from, to)))
                .map(Sighting::apartSince)
                .orElse(OptionalLong.empty());
        OptionalLong since = apart ? OptionalLong.of(before.orElse(now.nanos())) : OptionalLong.empty();
        sightings.put(new Direction(from, to), new Sighting(found, now.nanos(), since));
    }

    /** Whether an agent found a node when it was asked; absent while that is not known. */
    Optional<Boolean> sees(NodeId from, NodeId to, Moment now) {
        return Optional.ofNullable(sightings.get(new Direction(from, to)))
                .filter(sighting -> sighting.isRecent(now))
                .map(sighting -> sighting.isThere(now));
    }

    /**
     * Whether this coordinator found a node; absent while that is not known. It has neither password nor certificate: who does not tell it
     * its name is who the agents of the shard's other nodes take it for.
     */
    Optional<Boolean> isReachable(NodeId node, SlotMap map, Moment now) {
        return Optional.ofNullable(probes.get(node))
                .filter(probe -> now.millisSince(probe.atNanos) <= COUNTS_FOR_MILLIS)
                .map(probe -> probe.found == Presence.SOMEBODY
                        ? isTakenForIt(node, map, now)
                        : probe.found == Presence.ITSELF);
    }

    /** Whether this coordinator found a server there that says it is another one. */
    boolean isUsurped(NodeId node, Moment now) {
        return Optional.ofNullable(probes.get(node))
                .filter(probe -> now.millisSince(probe.atNanos) <= COUNTS_FOR_MILLIS)
                .filter(probe -> probe.found == Presence.ANOTHER)
                .isPresent();
    }

    private boolean isTakenForIt(NodeId node, SlotMap map, Moment now) {
        List<Sighting> others = map.shardOf(node).stream()
                .flatMap(Shard::nodes)
                .flatMap(from -> Optional.ofNullable(sightings.get(new Direction(from.id(), node))).stream())
                .filter(sighting -> sighting.isRecent(now))
                .filter(sighting -> sighting.found != Presence.NOBODY)
                .toList();
        return others.isEmpty() || others.stream().anyMatch(sighting -> sighting.isThere(now));
    }
}
