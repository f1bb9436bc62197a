package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeartbeatQueueTest {
    private final FakeLoop loop = new FakeLoop();
    private final HeartbeatQueue queue = new HeartbeatQueue(loop);

    /** Processes two heartbeats in one slice. The agents "primary" and "replica" share a shard. */
    private static final class FakeLoop implements HeartbeatQueue.Loop {
        final List<String> steps = new ArrayList<>();
        final Queue<Runnable> later = new ArrayDeque<>();
        long nanos;
        boolean behind;

        @Override
        public void process(Heartbeat heartbeat) {
            steps.add(heartbeat.report().identity().name() + heartbeat.report().sequence());
            nanos += HeartbeatQueue.SLICE_NANOS / 2;
        }

        @Override
        public List<Node> urgentNodes(AgentReport report) {
            return report.process() == ProcessState.UP
                    ? List.of()
                    : Stream.of("primary", "replica")
                            .map(agent -> new Node(NodeId.ofAgent(agent), "host", 1, 2, "", agent))
                            .toList();
        }

        @Override
        public boolean isBehind() {
            return behind;
        }

        @Override
        public void runLater(Runnable task) {
            later.add(task);
        }

        @Override
        public long nanos() {
            return nanos;
        }
    }

    private void add(String agent, String instance, long sequence, ProcessState process) {
        AgentIdentity identity = new AgentIdentity(agent, instance, "", "host", 1, 2);
        queue.add(Heartbeat.of(
                FeatureLevel.LATEST,
                new AgentReport(
                        identity, sequence, 0, process, 0, 0, NodeProblem.NONE, GuardStatus.NONE, Optional.empty())));
    }

    private void add(String... agents) {
        Stream.of(agents).forEach(agent -> add(agent, "i", 1, ProcessState.UP));
    }

    private void tick() {
        queue.tick(() -> {
            loop.behind = false;
            loop.steps.add("tick");
        });
    }

    @Test
    void heartbeatsThatArriveApartNeverWait() {
        for (String agent : List.of("a", "b", "c", "d")) {
            add(agent);
            loop.nanos += HeartbeatQueue.SLICE_NANOS;
        }

        assertThat(loop.steps).containsExactly("a1", "b1", "c1", "d1");
        assertThat(loop.later).isEmpty();
    }

    @Test
    void aBurstIsProcessedInSlices() {
        add("a", "b", "c", "d", "e");
        assertThat(loop.steps).containsExactly("a1", "b1");

        loop.later.remove().run();
        assertThat(loop.steps).endsWith("c1", "d1");

        loop.later.remove().run();
        assertThat(loop.steps).endsWith("e1");
        assertThat(loop.later).isEmpty();
    }

    @Test
    void aCrashOvertakesOtherShardsButNotItsOwn() {
        add("a", "b", "c", "replica", "d");

        add("primary", "i", 1, ProcessState.GONE);

        assertThat(loop.steps).containsExactly("a1", "b1", "replica1", "primary1");
    }

    @Test
    void aTickSeesTheNewestHeartbeatOfEveryAgentProcess() {
        add("a", "b", "c", "d");
        add("c", "i", 2, ProcessState.UP);
        add("c", "restarted", 1, ProcessState.UP);

        tick();

        assertThat(loop.steps).containsExactly("a1", "b1", "c2", "c1", "d1", "tick");
    }

    @Test
    void afterAStallEvenACrashWaitsForTheTick() {
        loop.behind = true;
        add("primary", "i", 1, ProcessState.GONE);
        add("primary", "i", 2, ProcessState.UP);
        add("a");

        tick();

        assertThat(loop.steps).containsExactly("tick", "primary2", "a1");
    }
}
