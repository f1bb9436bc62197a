package io.slotkeeper.cli.process;

import java.util.List;

/**
 * Starts coordinators and agents in this process. This is the only link between the command line and the server
 * modules. Methods are thread-safe and do not block.
 */
public interface ProcessLauncher {
    /** Starts a coordinator. The start completes when the coordinator serves requests. */
    StartingServer startCoordinator(CoordinatorSettings settings);

    /**
     * Starts an agent. The start completes when the agent guards its node; the agent then keeps looking for the
     * coordinators until it finds them.
     */
    StartingServer startAgent(AgentSettings settings);

    /**
     * Starts the agents of a quickstart, which may share one Hazelcast member. If one agent fails to start, all fail.
     */
    StartingServer startAgents(List<AgentSettings> settings);

    /** Starts a host agent. The start completes before the agents of its servers have started. */
    StartingServer startHostAgent(HostAgentSettings settings);
}
