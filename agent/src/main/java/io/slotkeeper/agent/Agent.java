package io.slotkeeper.agent;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;

/** Starts and stops one agent, and signals when the coordinator dismisses the agent. Thread-safe. */
public final class Agent {
    private final Vertx vertx;
    private final AgentVerticle verticle;
    private final Promise<AgentCommand.Dismiss> dismissed = Promise.promise();
    private volatile Optional<String> deployment = Optional.empty();

    /** Creates an agent that has its process to itself. */
    public Agent(Vertx vertx, MessageTransport transport, AgentOptions options) {
        this(vertx, transport, options, new AgentProcess(Optional.empty()));
    }

    /**
     * Creates an agent that shares its process with others, without starting it.
     *
     * @param vertx runs the agent; the caller closes it
     * @param transport the coordinator connections, which carry heartbeats, leases and commands
     */
    public Agent(Vertx vertx, MessageTransport transport, AgentOptions options, AgentProcess process) {
        this.vertx = vertx;
        this.verticle = new AgentVerticle(transport, options, process, dismissed::tryComplete);
    }

    /** Returns the name of the agent for which the current thread works, if any. */
    public static Optional<String> current() {
        return Optional.ofNullable(Vertx.currentContext()).map(context -> context.get(Agent.class));
    }

    /**
     * Starts probing the node, sending heartbeats and accepting commands. The node does not have to be running yet.
     *
     * @return a future that completes when the agent accepts commands, and fails if the HTTP port is in use
     */
    public Future<Void> start() {
        return vertx.deployVerticle(verticle)
                .onSuccess(id -> deployment = Optional.of(id))
                .mapEmpty();
    }

    /** Stops the agent without changing the node. */
    public Future<Void> stop() {
        return deployment.map(vertx::undeploy).orElse(Future.succeededFuture());
    }

    /**
     * Returns a future that completes when the coordinator dismisses this agent. The process should then exit with an
     * exit code.
     */
    public Future<AgentCommand.Dismiss> dismissed() {
        return dismissed.future();
    }

    /** Returns the agent's identity. The cluster bus port is a guess until the node has replied. */
    public AgentIdentity identity() {
        return verticle.identity();
    }
}
