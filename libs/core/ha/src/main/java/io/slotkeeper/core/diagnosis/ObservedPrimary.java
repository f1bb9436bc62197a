package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.GroupReport.SentinelChoice;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether clients may be sent to the primary of one observed group. Sentinel may promote any server at any time, also one
 * without an agent, so the primary needs evidence. The first matching row wins.
 *
 * <pre>
 * the primary has become a replica                                            no
 * the Sentinels announce its address                                          yes
 * they announce another server that has an agent                              no
 * they announce an unknown address, which may be another name of the primary  until their epoch rises
 * their hellos have ceased while a server has no agent                        no: they may only be cut off
 * its own agent, or that of a connected replica, hears no Sentinel            yes
 * anything else                                                               no
 * </pre>
 *
 * <p>An unknown address is first accepted only while the primary has replicas, because a replaced primary returns without any. Not
 * thread-safe.
 */
public final class ObservedPrimary {
    /** Sentinels detach a replica only seconds after their last hello. A server that left before that has been removed. */
    private static final long SERVER_MEMORY_MILLIS = 10_000;

    private Optional<Confirmation> confirmation = Optional.empty();
    private int watchedServers;
    private long watchedMillis;

    private record Confirmation(NodeId primary, long sentinelEpoch) {}

    /**
     * What a live agent of the group reports.
     *
     * @param state empty while the server is down
     */
    public record Witness(Node node, Optional<ReportedNodeState> state, GroupReport report) {
        public static Witness of(ObservedNode node, GroupReport report) {
            return new Witness(node.node(), node.reportedState().filter(any -> !node.isDown()), report);
        }

        public static Witness of(
                Node node, ProcessState process, Optional<ReportedNodeState> last, GroupReport report) {
            return new Witness(node, last.filter(any -> process != ProcessState.GONE), report);
        }
    }

    /** Returns the primary that the Sentinels announce with the highest epoch. */
    public static Optional<SentinelChoice> choice(List<Witness> witnesses) {
        return witnesses.stream()
                .flatMap(witness -> witness.report().sentinelChoice().stream())
                .max(Comparator.comparingLong(SentinelChoice::epoch).thenComparing(SentinelChoice::address));
    }

    /**
     * Returns whether the primary is confirmed. Call it at least once per second.
     *
     * @param nowMillis the time on a monotonic clock
     */
    public boolean confirm(Node primary, List<Witness> witnesses, long nowMillis) {
        Optional<Witness> own = witnesses.stream()
                .filter(witness -> witness.node().id().equals(primary.id())
                        && witness.state().isPresent())
                .findFirst();
        if (own.flatMap(Witness::state)
                .filter(state -> state.role() == NodeRole.REPLICA)
                .isPresent()) {
            confirmation = Optional.empty();
            return false;
        }
        int replicas = own.map(witness -> witness.report().connectedReplicas()).orElse(0);
        Optional<SentinelChoice> choice = choice(witnesses);
        if (choice.isEmpty()) {
            return confirmUnwatched(primary, witnesses);
        }
        int servers = Math.max(1 + replicas, witnesses.size());
        if (servers >= watchedServers || nowMillis - watchedMillis > SERVER_MEMORY_MILLIS) {
            watchedServers = servers;
            watchedMillis = nowMillis;
        }
        long epoch = choice.get().epoch();
        boolean confirmed = choice.get().isAt(primary)
                || (witnesses.stream().noneMatch(witness -> choice.get().isAt(witness.node()))
                        && confirmation
                                .filter(last -> last.primary().equals(primary.id()))
                                .map(last -> epoch <= last.sentinelEpoch())
                                .orElse(replicas > 0));
        if (confirmed) {
            confirmation = Optional.of(new Confirmation(primary.id(), epoch));
        }
        return confirmed;
    }

    private boolean confirmUnwatched(Node primary, List<Witness> witnesses) {
        List<Witness> listening = witnesses.stream()
                .filter(witness -> witness.report().listened())
                .toList();
        if (listening.size() < watchedServers) {
            return false;
        }
        watchedServers = 0;
        return listening.stream()
                .flatMap(witness -> witness.state().stream())
                .anyMatch(state -> state.id().equals(primary.id())
                        || (state.linkUp() && state.primary().equals(Optional.of(primary.id()))));
    }
}
