package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Ends the write pause that expired lease timers have caused on this agent's server. The server counts the timers that have expired since
 * its writes last resumed, so any agent process can see the pause.
 *
 * <pre>
 * situation                              action
 * the node is not a primary              resume
 * the count of a primary has changed     pause again, in case the pause was ended since; forget all consent
 * the primary is fenced                  end the pause, which the fence replaces, and disconnect all clients
 * a holder has not consented             ask it for a peer lease; report it, so that the leader can drop it
 * all holders have consented             resume, unless the count has changed again or the leader has paused writes
 * </pre>
 *
 * <p>A holder consents only while its timer is running, so no timer that a failover relies on can be among those counted.
 */
final class TimerPause {
    /** A holder that was merely late has armed a new timer by then. */
    private static final long FIRST_RETRY_MILLIS = 20;

    private static final long MAX_RETRY_MILLIS = 160;

    private final GuardedNode node;
    private final AgentClock clock;
    private final Leases leases;
    private String runId = "";
    private long count;

    /** Whether the agent has paused writes itself. The server does not count that if it denies the agent the command. */
    private boolean ownPause;

    private boolean primary;
    private boolean fenced;
    private boolean resuming;
    private boolean asking;
    private long retryMillis;

    /** The holders that have consented since the count changed. Replaced by a new set then, so that late replies have no effect. */
    private Set<NodeId> consenting = new HashSet<>();

    private List<NodeId> awaited = List.of();

    /** What the pause needs from the agent's other decisions. */
    interface Leases {
        /** Returns the peers that must consent; empty while writes may not resume for another reason. */
        Optional<List<LeasePeer>> holders();

        void requestConsent(LeasePeer holder, Runnable onGranted);

        void onAwaitedChanged();
    }

    TimerPause(GuardedNode node, AgentClock clock, Leases leases) {
        this.node = node;
        this.clock = clock;
        this.leases = leases;
    }

    boolean isActive() {
        return count != 0 || ownPause;
    }

    /** Returns whether several requests for consent have had no success. */
    boolean isOverdue() {
        return isActive() && retryMillis == MAX_RETRY_MILLIS;
    }

    /** Pauses writes as an expired timer does. */
    void begin() {
        ownPause = true;
        forgetConsent();
        node.pauseWrites(true);
    }

    private void forgetConsent() {
        consenting = new HashSet<>();
        retryMillis = FIRST_RETRY_MILLIS;
    }

    /** Returns the holders that have not consented to several requests. */
    List<NodeId> awaited() {
        return awaited;
    }

    /** Processes a probe of a managed server. Call {@link #advance} afterwards. */
    void onProbe(ReportedNodeState state, boolean isPrimary) {
        if (resuming) {
            return;
        }
        boolean changed = node.expiredTimers() != count || !state.runId().equals(runId);
        boolean wasFenced = fenced && !changed;
        ownPause &= state.runId().equals(runId);
        runId = state.runId();
        count = node.expiredTimers();
        primary = isPrimary;
        fenced = state.fenced();
        if (changed) {
            forgetConsent();
        }
        if (isActive() && primary && (changed || fenced != wasFenced)) {
            if (fenced) {
                node.dismissClients();
            } else {
                node.pauseWrites(false);
            }
        }
    }

    void advance() {
        if (!isActive() || resuming) {
            setAwaited(List.of());
            return;
        }
        Optional<List<LeasePeer>> missing = primary ? missing() : Optional.of(List.of());
        if (missing.isEmpty()) {
            setAwaited(List.of());
        } else if (missing.get().isEmpty()) {
            resume();
        } else if (!asking) {
            ask(missing.get());
        }
    }

    private Optional<List<LeasePeer>> missing() {
        return leases.holders()
                .map(holders -> holders.stream()
                        .filter(holder -> !consenting.contains(holder.node()))
                        .toList());
    }

    private void ask(List<LeasePeer> holders) {
        asking = true;
        Set<NodeId> current = consenting;
        clock.after(retryMillis, () -> {
            asking = false;
            advance();
        });
        boolean overdue = isOverdue();
        retryMillis = Math.min(2 * retryMillis, MAX_RETRY_MILLIS);
        holders.forEach(holder -> leases.requestConsent(holder, () -> {
            current.add(holder.node());
            advance();
        }));
        setAwaited(overdue ? holders.stream().map(LeasePeer::node).toList() : List.of());
    }

    private void resume() {
        resuming = true;
        String process = runId;
        long expected = count;
        node.resumeWrites(
                current -> current == expected
                        && node.state()
                                .nodeState()
                                .filter(state -> state.runId().equals(process))
                                .isPresent()
                        && (!primary || missing().filter(List::isEmpty).isPresent()),
                resumed -> {
                    resuming = false;
                    count = resumed ? 0 : count;
                    ownPause &= !resumed;
                });
    }

    /** Resumes the writes of a server that is no longer managed, because nothing else would. */
    void release() {
        boolean active = isActive();
        count = 0;
        ownPause = false;
        node.resumeWrites(current -> active || current != 0, resumed -> {});
    }

    private void setAwaited(List<NodeId> next) {
        if (!next.equals(awaited)) {
            awaited = next;
            leases.onAwaitedChanged();
        }
    }
}
