package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.TimerConnections;
import io.slotkeeper.core.protocol.TimerTarget;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Arms the lease timers of one agent process on simulated servers. A server that hangs reads a timer only when it resumes, and runs its expired
 * timers before any write.
 */
final class FakeTimers implements TimerConnections {
    private static final long TICK_MILLIS = 101;
    private static final long POLL_MICROS = 20_000;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final int incarnation;

    FakeTimers(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
        this.incarnation = agent.process().incarnation();
    }

    @Override
    public long minMillis() {
        return 0;
    }

    @Override
    public Timer arm(TimerTarget target, long millis, boolean checkFirst, Listener listener) {
        ServerTimer timer = new ServerTimer(target, millis, listener);
        FakeNode server = timer.server;
        if (server != null
                && server.up
                && !server.refusesConnections
                && cluster.network().connectsBothWays(agent.name(), timer.host)) {
            cluster.network().send(agent.name(), timer.host, timer::onConnected);
        }
        return timer;
    }

    private final class ServerTimer implements Timer {
        private final TimerTarget target;
        private final long millis;
        private final Listener listener;
        private final FakeNode server;
        private final String host;

        /** Whether the agent has closed the connection, and whether the server knows that. */
        private boolean closed;

        private boolean cancelled;
        private boolean read;

        ServerTimer(TimerTarget target, long millis, Listener listener) {
            this.target = target;
            this.millis = millis;
            this.listener = listener;
            this.server = cluster.redis().node(target.node().id());
            this.host = cluster.hostOf(target.node().id());
        }

        void onConnected() {
            if (server.hung) {
                reply(listener::onConnected);
            }
            read();
        }

        private void read() {
            if (read || cancelled || !server.up) {
                return;
            }
            if (server.hung) {
                cluster.time().after(POLL_MICROS, this::read);
            } else if (!server.runId.equals(target.runId()) || server.addressTaken) {
                reply(listener::onConnected);
            } else if (server.refusesTimers) {
                reply(() -> listener.onRefused("NOPERM"));
            } else {
                read = true;
                cluster.time().after(cluster.has(Flaw.LEASE_NOT_WAITED_FOR) ? 5_000_000 : millis * 1000, this::expire);
                reply(() -> {
                    listener.onConnected();
                    listener.onArmed(TICK_MILLIS);
                });
            }
        }

        private void expire() {
            if (!cancelled && server.up && server.runId.equals(target.runId())) {
                cluster.trace(() -> "the timer of " + agent.name() + " on " + host + " expires");
                server.pauseForTimer(1);
                reply(listener::onEnded);
            }
        }

        /** A stream delivers nothing twice. */
        private void reply(Runnable action) {
            AtomicBoolean delivered = new AtomicBoolean();
            cluster.network()
                    .send(
                            host,
                            agent.name(),
                            () -> agent.process().run(() -> {
                                if (!closed
                                        && agent.process().incarnation() == incarnation
                                        && !delivered.getAndSet(true)) {
                                    action.run();
                                }
                            }));
        }

        /** The next renewal repeats a cancellation, so only a partition loses it. */
        @Override
        public void cancel() {
            closed = true;
            cancelled |= cluster.network().connects(agent.name(), host);
        }
    }
}
