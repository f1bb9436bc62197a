package io.slotkeeper.coordinator.control;

import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.core.detect.Earshot;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the I/O for {@link Earshot}: asks the other coordinators how many agents they receive heartbeats from, and
 * transfers the leadership to a better-connected coordinator. Runs on the control loop's context.
 */
final class EarshotCheck {
    private static final Logger LOG = LoggerFactory.getLogger(EarshotCheck.class);
    private static final long TIMEOUT_MILLIS = 500;
    private static final byte[] NOTHING = {};

    private final ControlPorts ports;
    private final Earshot earshot = new Earshot();
    private int heard;

    EarshotCheck(ControlPorts ports) {
        this.ports = ports;
    }

    /** Starts answering other coordinators with the number of agents that this coordinator receives heartbeats from. */
    void serve() {
        ports.lines()
                .answer(
                        AddressNames.earshot(ports.id()),
                        question ->
                                Future.succeededFuture(Integer.toString(heard).getBytes(StandardCharsets.US_ASCII)));
    }

    /** Runs one round of the check. Called once per second. */
    void observe(ClusterOverview overview, boolean leading) {
        List<NodeStatus> members = overview.nodes().stream()
                .filter(node -> node.shard().isPresent())
                .toList();
        heard = (int) members.stream().filter(NodeStatus::agentAlive).count();
        if (leading && Earshot.isPoor(heard, members.size())) {
            askOthers(members.size());
        } else {
            earshot.round(Map.of(), members.size());
        }
    }

    private void askOthers(int agents) {
        Map<String, Integer> others = new HashMap<>();
        List<Future<Integer>> answers = ports.peers().get().stream()
                .filter(id -> !id.equals(ports.id()))
                .map(id -> ports.lines()
                        .ask(AddressNames.earshot(id), NOTHING, TIMEOUT_MILLIS)
                        .map(answer -> Integer.valueOf(new String(answer, StandardCharsets.US_ASCII)))
                        .andThen((count, failure) -> others.put(id, failure == null ? count : 0)))
                .toList();
        Future.join(answers).onComplete(all -> earshot.round(others, agents)
                .ifPresent(heir -> giveWay(heir, others.get(heir), agents)));
    }

    private void giveWay(String heir, int heardThere, int agents) {
        LOG.warn(
                "This leader receives heartbeats from only {} of {} agents, but {} receives them from {}. Transferring the leadership." + " Check the network between this host and the agents.",
                heard,
                agents,
                heir,
                heardThere);
        Blocking.call("transfer-leadership", () -> ports.log().handOverTo(heir))
                .onFailure(e -> LOG.warn("Could not transfer the leadership to {}", heir, e));
    }
}
