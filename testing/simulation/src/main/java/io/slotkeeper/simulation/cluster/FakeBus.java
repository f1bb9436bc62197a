package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Carries the messages between coordinators and agents: heartbeats, commands with their replies, and leases. */
public final class FakeBus {
    private static final long WAIT_MICROS = 1000;
    private static final long WAIT_LIMIT_NANOS = 1_000_000_000L;
    private static final long LONG_LEASE_MILLIS = 5000;

    private final FakeCluster cluster;
    private final Map<OrderType, Long> delays = new EnumMap<>(OrderType.class);

    FakeBus(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a heartbeat of the agent to all coordinators. */
    public void report(FakeAgent agent) {
        agent.process().run(() -> {
            Heartbeat heartbeat = cluster.codec().coded(agent.heartbeat());
            for (FakeCoordinator coordinator : cluster.coordinators()) {
                int life = coordinator.process().life();
                cluster.network().send(agent.name(), coordinator.name(), () -> {
                    // Connections close when a process exits, so a restarted coordinator receives no message that was
                    // in flight.
                    if (coordinator.process().life() == life) {
                        coordinator.heard(heartbeat);
                    }
                });
            }
            if (agent.hasDataNews()) {
                report(agent);
            }
        });
    }

    void grant(FakeCoordinator sender, Effect.Grant effect) {
        LeaseGrant grant = cluster.codec().coded(effect.grant());
        LeaseGrant given = cluster.has(Flaw.LEASE_NOT_WAITED_FOR)
                ? new LeaseGrant(
                        grant.term(),
                        grant.shard(),
                        grant.sentNanos(),
                        grant.runId(),
                        LeaseTiming.ofLease(LONG_LEASE_MILLIS),
                        grant.endorsers())
                : grant;
        cluster.leaseholderAt(effect.address()).ifPresent(agent -> cluster.network()
                .send(sender.name(), agent.name(), () -> agent.guard().granted(given)));
    }

    /** Delays the next command of this type. */
    public void delayNext(OrderType type, long millis) {
        delays.put(type, millis);
    }

    void deliver(FakeCoordinator sender, Effect.Send effect) {
        GuardedOrder command = cluster.codec().coded(effect.command());
        Long late = delays.remove(command.order().type());
        long extraMicros = late == null ? 0 : late * 1000;
        String host = cluster.agentAt(effect.address()).map(FakeAgent::name).orElse(effect.agent());
        sender.process().after(effect.timeoutMillis() * 1000, () -> sender.step(lost(command, true)));
        Asker asker = new Asker(sender, sender.process().life());
        cluster.network().send(sender.name(), host, extraMicros, () -> arrive(asker, effect.address(), command));
    }

    private static ControlEvent lost(GuardedOrder command, boolean delivered) {
        return new ControlEvent.CommandLost(command.id(), delivered);
    }

    private void arrive(Asker sender, String address, GuardedOrder command) {
        Optional<FakeAgent> agent = cluster.agentAt(address);
        Reaction reaction = agent.map(a -> a.reactionTo(command)).orElse(Reaction.UNDELIVERED);
        if (reaction == Reaction.UNDELIVERED) {
            sender.step(lost(command, false));
        } else {
            FakeAgent receiver = agent.orElseThrow();
            long waitUntilNanos = cluster.nanos() + WAIT_LIMIT_NANOS;
            receiver.process().run(() -> {
                if (receiver.executor().isNew(command)) {
                    begin(sender, receiver, command, reaction, waitUntilNanos);
                }
            });
        }
    }

    /** Starts a command. A command that has to wait is validated when it arrives, and again after the wait. */
    private void begin(Asker sender, FakeAgent agent, GuardedOrder command, Reaction reaction, long waitUntilNanos) {
        boolean waits = reaction.carriedOut() && agent.mustWait(command);
        if (waits && agent.executor().admits(command).isEmpty()) {
            work(sender, agent, command, reaction, waitUntilNanos);
        } else {
            finish(sender, agent, command, reaction, false);
        }
    }

    private void work(Asker sender, FakeAgent agent, GuardedOrder command, Reaction reaction, long waitUntilNanos) {
        if (agent.mustWait(command) && cluster.nanos() < waitUntilNanos) {
            agent.process().after(WAIT_MICROS, () -> work(sender, agent, command, reaction, waitUntilNanos));
        } else {
            finish(sender, agent, command, reaction, true);
        }
    }

    private void finish(Asker sender, FakeAgent agent, GuardedOrder command, Reaction reaction, boolean waited) {
        CommandReply reply = cluster.codec().coded(agent.executor().execute(command, reaction, waited));
        if (reaction.carriedOut() && !(command.order() instanceof Order.Report)) {
            cluster.trace(() -> sender.name() + " to " + agent.name() + " term "
                    + command.guard().term() + " "
                    + command.guard().shard() + "/" + command.guard().epoch() + ": "
                    + command.order().type() + " "
                    + reply.result());
        }
        if (reaction.answers()) {
            cluster.network().send(agent.name(), sender.name(), () -> sender.answered(reply));
        }
        report(agent);
    }

    /** The recipient of a reply: the coordinator process that sent the command, and never a later incarnation. */
    private record Asker(FakeCoordinator coordinator, int life) {
        String name() {
            return coordinator.name();
        }

        void step(ControlEvent event) {
            ifAlive(() -> coordinator.step(event));
        }

        void answered(CommandReply reply) {
            ifAlive(() -> coordinator.answered(reply));
        }

        private void ifAlive(Runnable action) {
            if (coordinator.process().life() == life) {
                action.run();
            }
        }
    }
}
