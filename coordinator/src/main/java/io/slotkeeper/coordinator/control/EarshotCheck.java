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

/** The shell around {@link Earshot}: asks the others how many agents they hear, and hands the leadership over. Runs on the control loop's context. */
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

    /** Tells whoever asks. */
    void serve() {
        ports.lines()
                .answer(
                        AddressNames.earshot(ports.id()),
                        question ->
                                Future.succeededFuture(Integer.toString(heard).getBytes(StandardCharsets.US_ASCII)));
    }

    /** Once a second. */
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
                "This leader hears {} of {} agents, and {} hears {}: it hands the leadership over. Look at the network between"
                        + " this host and the agents.",
                heard,
                agents,
                heir,
                heardThere);
        Blocking.call("give-way", () -> ports.log().handOverTo(heir))
                .onFailure(e -> LOG.warn("The leadership could not be handed to {}", heir, e));
    }
}
