package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.core.detect.LeaderConnectivityCheck;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the I/O for {@link LeaderConnectivityCheck}: asks the other coordinators how many agents they receive heartbeats from, and
 * transfers the leadership to a better-connected coordinator. Runs on the control loop's context.
 */
final class LeaderConnectivityMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderConnectivityMonitor.class);
    private static final long TIMEOUT_MILLIS = 500;
    private static final byte[] EMPTY = {};

    private final ControlPorts ports;
    private final LeaderConnectivityCheck check = new LeaderConnectivityCheck();
    private int reachableAgents;

    LeaderConnectivityMonitor(ControlPorts ports) {
        this.ports = ports;
    }

    /** Starts answering other coordinators with the number of agents that this coordinator receives heartbeats from. */
    void serve() {
        ports.transport()
                .handleRequests(
                        AddressNames.connectivity(ports.id()),
                        question -> Future.succeededFuture(
                                Integer.toString(reachableAgents).getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Runs one round of the check. Called once per second.
     *
     * @param reachable how many of the agents in the slot map this coordinator receives heartbeats from
     */
    void observe(int reachable, int agents, boolean leading) {
        reachableAgents = reachable;
        List<String> queried = leading ? ports.others() : List.of();
        Map<String, Integer> replies = new HashMap<>();
        Future.join(queried.stream()
                        .map(id -> ask(id).map(count -> replies.put(id, count)))
                        .toList())
                .onComplete(all -> {
                    check.onRound(LeaderConnectivityCheck.isPoor(reachable, agents) ? replies : Map.of(), agents)
                            .ifPresent(successor -> transferLeadership(successor, replies.get(successor), agents));
                    if (check.onReplies(replies.size(), queried.size())) {
                        transferLeadership(replies.size(), queried.size());
                    }
                });
    }

    private Future<Integer> ask(String coordinator) {
        return ports.transport()
                .request(AddressNames.connectivity(coordinator), EMPTY, TIMEOUT_MILLIS)
                .map(answer -> Integer.valueOf(new String(answer, StandardCharsets.US_ASCII)));
    }

    private void transferLeadership(int replies, int queried) {
        LOG.warn(
                "Only {} of the {} other coordinators answer this leader's messages, so it cannot grant leases. Transferring the"
                        + " leadership. Check the network between this host and the other coordinators.",
                replies,
                queried);
        Blocking.call("transfer-leadership", () -> ports.log().transferLeadership())
                .onFailure(e -> LOG.warn("Could not transfer the leadership", e));
    }

    private void transferLeadership(String successor, int reachableFromSuccessor, int agents) {
        LOG.warn(
                "This leader receives heartbeats from only {} of {} agents, but {} receives them from {}. Transferring the leadership."
                        + " Check the network between this host and the agents.",
                reachableAgents,
                agents,
                successor,
                reachableFromSuccessor);
        Blocking.call("transfer-leadership", () -> ports.log().transferLeadershipTo(successor))
                .onFailure(e -> LOG.warn("Could not transfer the leadership to {}", successor, e));
    }
}
