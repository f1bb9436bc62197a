package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Heartbeat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a burst of heartbeats from delaying a failover. Runs on the control loop's context.
 *
 * <pre>
 * heartbeat                                     processed
 * arrives while the loop is behind              after the overdue tick, which tells the loop about the delay
 * a promotion may be waiting for it             at once, after the waiting heartbeats of its shard
 * the current slice has time, and none waits    at once
 * otherwise                                     in a later slice, in order of arrival
 * </pre>
 *
 * <p>The event loop handles commit results and command replies between two slices. Only the newest heartbeat of an agent
 * process waits, because each one is a snapshot. A heartbeat counts as received when it is processed, so waiting is the
 * same as a delay in the network.
 */
final class HeartbeatQueue {
    static final long SLICE_NANOS = 1_000_000;

    private final Loop loop;

    /** The waiting heartbeats, by agent name and agent process. */
    private final Map<String, Map<String, Heartbeat>> waiting = new LinkedHashMap<>();

    /** The time that the heartbeats of the current slice have taken. */
    private long spentNanos;

    private long lastEndedNanos;
    private boolean sliceScheduled;
    private boolean holdsBacklog;

    /** The control loop and its event loop. */
    interface Loop {
        void process(Heartbeat heartbeat);

        /** See {@link io.slotkeeper.core.control.ControlLoop#urgentNodes}. */
        List<Node> urgentNodes(AgentReport report);

        /** Returns whether the loop has been stalled, and has not had a tick since. */
        boolean isBehind();

        /** Runs a task soon, but only after the event loop has read its sockets. */
        void runLater(Runnable task);

        long nanos();
    }

    HeartbeatQueue(Loop loop) {
        this.loop = loop;
        this.lastEndedNanos = loop.nanos();
    }

    void add(Heartbeat heartbeat) {
        holdsBacklog |= loop.isBehind();
        if (!holdsBacklog && waiting.isEmpty() && hasTime()) {
            process(heartbeat);
            return;
        }
        AgentIdentity agent = heartbeat.report().identity();
        waiting.computeIfAbsent(agent.name(), name -> new LinkedHashMap<>())
                .merge(agent.instance(), heartbeat, HeartbeatQueue::newer);
        List<Node> urgent = holdsBacklog ? List.of() : loop.urgentNodes(heartbeat.report());
        if (!urgent.isEmpty()) {
            urgent.stream()
                    .map(Node::agent)
                    .filter(other -> !other.equals(agent.name()))
                    .forEach(this::processAgent);
            processAgent(agent.name());
        }
        scheduleSlice();
    }

    /**
     * Runs a tick. The waiting heartbeats go first, so that their agents get leases and do not count as silent. After a
     * stall they follow the tick instead: the loop must know of the stall before it acts on some of them.
     */
    void tick(Runnable tick) {
        if (!holdsBacklog && !loop.isBehind()) {
            processAll();
        }
        tick.run();
        holdsBacklog = false;
        processAll();
    }

    private static Heartbeat newer(Heartbeat one, Heartbeat other) {
        return other.report().sequence() > one.report().sequence() ? other : one;
    }

    /** Returns whether the current slice has time left. A slice ends when the loop has had as long for other work. */
    private boolean hasTime() {
        if (loop.nanos() - lastEndedNanos >= spentNanos) {
            spentNanos = 0;
        }
        return spentNanos < SLICE_NANOS;
    }

    private void process(Heartbeat heartbeat) {
        long began = loop.nanos();
        loop.process(heartbeat);
        lastEndedNanos = loop.nanos();
        spentNanos += lastEndedNanos - began;
    }

    private void scheduleSlice() {
        if (!sliceScheduled && !holdsBacklog && !waiting.isEmpty()) {
            sliceScheduled = true;
            loop.runLater(this::runSlice);
        }
    }

    private void runSlice() {
        sliceScheduled = false;
        holdsBacklog |= loop.isBehind();
        spentNanos = 0;
        while (!holdsBacklog && !waiting.isEmpty() && spentNanos < SLICE_NANOS) {
            processFirst();
        }
        scheduleSlice();
    }

    private void processAll() {
        while (!waiting.isEmpty()) {
            processFirst();
        }
    }

    private void processFirst() {
        processAgent(waiting.keySet().iterator().next());
    }

    private void processAgent(String agent) {
        Map<String, Heartbeat> heartbeats = waiting.remove(agent);
        if (heartbeats != null) {
            heartbeats.values().forEach(this::process);
        }
    }
}
