package io.slotkeeper.cli.process;

import java.io.IOException;
import java.util.Map;

/**
 * The settings of a host agent.
 *
 * @param name the name of its Hazelcast member
 * @param zone the failure domain; empty if unknown
 */
public record HostAgentSettings(String name, String zone, JoinSettings membership, Servers servers) {
    /** The settings of the host's servers, which can change at any time. Its methods block, and one thread calls them at a time. */
    public interface Servers {
        /** Returns the name of each server's agent, with a value that changes whenever its settings do. */
        Map<String, String> versions() throws IOException;

        /** Returns the settings of one agent, or throws an unchecked exception with a message for the user. */
        AgentSettings read(String name);
    }
}
