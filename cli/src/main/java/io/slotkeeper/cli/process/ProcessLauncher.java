package io.slotkeeper.cli.process;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.coordinator.CoordinatorOptions;
import java.util.List;

/** Starts coordinators and agents in this process. Methods are thread-safe and do not block. */
public interface ProcessLauncher {
    /** Starts a coordinator. The start completes when the coordinator serves requests. */
    StartingServer startCoordinator(CoordinatorOptions options);

    /**
     * Starts agents that share one Hazelcast member. If one fails to start, all fail. The start completes when they guard their nodes;
     * they then keep looking for the coordinators until they find them.
     */
    StartingServer startAgents(BusOptions member, List<AgentOptions> agents);
}
