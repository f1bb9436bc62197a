package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Carries the messages between coordinators and agents: heartbeats, commands with their replies, and leases. */
public final class FakeBus {
    private static final long WAIT_MICROS = 1000;
    private static final long WAIT_LIMIT_NANOS = 1_000_000_000L;

    private final FakeCluster cluster;
    private final Map<CommandType, Long> delays = new EnumMap<>(CommandType.class);

    FakeBus(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a heartbeat of the agent to all coordinators. */
    public void report(FakeAgent agent) {
        agent.process().run(() -> {
            Heartbeat heartbeat = cluster.codec().roundTrip(agent.heartbeat());
            for (FakeCoordinator coordinator : cluster.coordinators()) {
                int incarnation = coordinator.process().incarnation();
                cluster.network().send(agent.name(), coordinator.name(), () -> {
                    // Connections close when a process exits, so a restarted coordinator receives no message that was
                    // in flight.
                    if (coordinator.process().incarnation() == incarnation) {
                        coordinator.onHeartbeat(heartbeat);
                    }
                });
            }
            if (agent.hasUnreportedData()) {
                report(agent);
            }
        });
    }

    void grant(FakeCoordinator sender, Effect.Grant effect) {
        LeaseGrant grant = cluster.codec().roundTrip(effect.grant());
        cluster.leaseholderAt(effect.address())
                .ifPresent(agent -> cluster.network().send(sender.name(), agent.name(), () -> {
                    // A grant in flight does not reach the next process of the agent.
                    if (agent.ownsAddress(effect.address())) {
                        NodeGuard guard = agent.guard();
                        agent.process().run(() -> guard.onLeaseGranted(grant));
                    }
                }));
    }

    /** Delays the next command of this type. */
    public void delayNext(CommandType type, long millis) {
        delays.put(type, millis);
    }

    void deliver(FakeCoordinator sender, Effect.Send effect) {
        GuardedCommand command = cluster.codec().roundTrip(effect.command());
        Long delayMillis = delays.remove(command.command().type());
        long extraMicros = delayMillis == null ? 0 : delayMillis * 1000;
        String host = cluster.agentAt(effect.address()).map(FakeAgent::name).orElse(effect.agent());
        sender.process().after(effect.timeoutMillis() * 1000, () -> sender.step(lost(command, true)));
        Requester requester = new Requester(sender, sender.process().incarnation());
        cluster.network().send(sender.name(), host, extraMicros, () -> arrive(requester, effect.address(), command));
    }

    private static ControlEvent lost(GuardedCommand command, boolean delivered) {
        return new ControlEvent.CommandLost(command.id(), delivered);
    }

    private void arrive(Requester sender, String address, GuardedCommand command) {
        Optional<FakeAgent> agent = cluster.agentAt(address);
        Reaction reaction = agent.map(a -> a.pollReaction(command)).orElse(Reaction.UNDELIVERED);
        if (reaction == Reaction.UNDELIVERED) {
            sender.step(lost(command, false));
        } else {
            FakeAgent receiver = agent.orElseThrow();
            long waitUntilNanos = cluster.nanos() + WAIT_LIMIT_NANOS;
            receiver.process().run(() -> {
                if (receiver.executor().tryRemember(command)) {
                    begin(sender, receiver, command, reaction, waitUntilNanos);
                }
            });
        }
    }

    /** Starts a command. A command that has to wait is validated when it arrives, and again after the wait. */
    private void begin(
            Requester sender, FakeAgent agent, GuardedCommand command, Reaction reaction, long waitUntilNanos) {
        if (reaction.isExecuted()) {
            agent.executor().begin(command);
        }
        boolean waits = reaction.isExecuted() && agent.executor().mustWait(command.command());
        if (waits && agent.executor().validate(command).isEmpty()) {
            awaitAndFinish(sender, agent, command, reaction, waitUntilNanos);
        } else {
            finish(sender, agent, command, reaction, false);
        }
    }

    private void awaitAndFinish(
            Requester sender, FakeAgent agent, GuardedCommand command, Reaction reaction, long waitUntilNanos) {
        if (agent.executor().mustWait(command.command()) && cluster.nanos() < waitUntilNanos) {
            agent.process().after(WAIT_MICROS, () -> awaitAndFinish(sender, agent, command, reaction, waitUntilNanos));
        } else {
            finish(sender, agent, command, reaction, true);
        }
    }

    private void finish(Requester sender, FakeAgent agent, GuardedCommand command, Reaction reaction, boolean waited) {
        CommandReply reply = cluster.codec().roundTrip(agent.executor().execute(command, reaction, waited));
        if (reaction.isExecuted() && !(command.command() instanceof AgentCommand.Report)) {
            cluster.trace(() -> sender.name() + " to " + agent.name() + " term "
                    + command.guard().term() + " "
                    + command.guard().shard() + "/" + command.guard().epoch() + ": "
                    + command.command().type() + " "
                    + reply.result());
        }
        if (reaction.sendsReply()) {
            cluster.network().send(agent.name(), sender.name(), () -> sender.onReply(reply));
        }
        report(agent);
    }

    /** The recipient of a reply: the coordinator process that sent the command, and never a later incarnation. */
    private record Requester(FakeCoordinator coordinator, int incarnation) {
        String name() {
            return coordinator.name();
        }

        void step(ControlEvent event) {
            ifAlive(() -> coordinator.step(event));
        }

        void onReply(CommandReply reply) {
            ifAlive(() -> coordinator.onReply(reply));
        }

        private void ifAlive(Runnable action) {
            if (coordinator.process().incarnation() == incarnation) {
                action.run();
            }
        }
    }
}
