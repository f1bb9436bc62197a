package io.slotkeeper.core.agent;

import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the routine work of a process that runs many agents. Each renewal of a lease timer opens a connection, and each heartbeat costs a probe
 * and some work on every coordinator. A server is busy if it was written to in the last 30 s. Not thread-safe.
 *
 * <pre>
 * host                         server  shortest timer                                          heartbeats
 * has up to 25 servers         busy    6 ms for each busy server                               as usual
 *                              idle    25 ms for each server                                   as usual
 * has more, and is "crowded"   busy    18 ms per busy server or 9 ms per server, up to 2.4 s   every 1.2 s
 *                              idle    75 ms for each server, up to 8 s                        every 2.4 s
 * </pre>
 */
public final class HostBudget {
    private static final int UNCROWDED_SERVERS = 25;
    private static final long IDLE_AFTER_NANOS = 30_000_000_000L;

    /** When writes begin on all servers at once, the count of busy ones lags. Timers that followed it would overload the host. */
    private static final long SETTLE_NANOS = 4_000_000_000L;

    private static final int STEP_SERVERS = 20;

    /** A coordinator discards load reports after 10 s. */
    private static final int MAX_SLOWDOWN = 4;

    /** The size of the {@code PING} that a primary sends to its replicas every ten seconds. */
    private static final long PING_BYTES = 14;

    private static final long BUSY_QUIET_MILLIS = 4 * Heartbeat.MAX_INTERVAL_MILLIS;

    /** The ticks of the agents are spread evenly, so one of them is due before the process would seem late. */
    private static final long PROCESS_INTERVAL_NANOS = (Heartbeat.MAX_INTERVAL_MILLIS - 100) * 1_000_000;

    private final Map<String, Activity> activity = new HashMap<>();
    private int servers = 1;
    private int busyServers;
    private long heartbeatNanos;

    private record Activity(long offset, long writtenNanos, boolean busy, long busySinceNanos, boolean settled) {}

    public void setServers(int count) {
        servers = count;
    }

    /** Returns the factor by which the agents lengthen the intervals of their background checks. */
    public int slowdown() {
        return Math.clamp(Math.ceilDiv(servers, UNCROWDED_SERVERS), 1, MAX_SLOWDOWN);
    }

    /** Records the {@link ReportedNodeState#offset replication offset} of an agent's server. A new server counts as idle. */
    public void onOffset(String agent, long offset, long now) {
        Activity before = activity.getOrDefault(agent, new Activity(offset, now, false, now, false));
        boolean written = offset != before.offset && offset != before.offset + PING_BYTES;
        boolean busy = written || (before.busy && now - before.writtenNanos < IDLE_AFTER_NANOS);
        long since = before.busy ? before.busySinceNanos : now;
        activity.put(
                agent,
                new Activity(
                        offset, written ? now : before.writtenNanos, busy, since, busy && now - since >= SETTLE_NANOS));
        busyServers += Boolean.compare(busy, before.busy);
    }

    /** Returns whether the agents of groups are {@linkplain io.slotkeeper.core.protocol.NodeCondition#isQuiet quiet}. */
    public boolean isCrowded() {
        return servers > UNCROWDED_SERVERS;
    }

    /** Records a heartbeat of any agent. */
    public void onHeartbeatSent(long now) {
        heartbeatNanos = now;
    }

    /** Returns the longest time that an agent may leave between two heartbeats; 0 if the process needs one now. */
    public long quietMillis(String agent, long now) {
        if (!isCrowded() || now - heartbeatNanos >= PROCESS_INTERVAL_NANOS) {
            return 0;
        }
        return isBusy(agent) ? BUSY_QUIET_MILLIS : HeartbeatPacer.MAX_QUIET_MILLIS;
    }

    private boolean isBusy(String agent) {
        Activity own = activity.get(agent);
        return own != null && own.busy;
    }

    public void remove(String agent) {
        Activity removed = activity.remove(agent);
        if (removed != null && removed.busy) {
            busyServers--;
        }
    }

    /** Returns the length of the shortest timer that an agent may arm; see the table above. */
    public long minMillis(String agent) {
        if (!isCrowded()) {
            return isBusy(agent) ? 6L * busyServers : 25L * servers;
        }
        return activity.containsKey(agent) && activity.get(agent).settled
                ? Math.min(2400, Math.max(18L * inSteps(busyServers), 9L * inSteps(servers)))
                : Math.min(8000, 75L * inSteps(servers));
    }

    /** The leader checks a group whenever the length of its timer changes, so one more server must not change the length of all others. */
    private static int inSteps(int count) {
        return count - count % STEP_SERVERS;
    }
}
