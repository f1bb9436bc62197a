package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.BootGuard;

/**
 * The details that a server process reported when the agent first connected to it.
 *
 * @param release the product and version, for example {@code Valkey 9.1.0}
 * @param directory the working directory
 * @param configFile the absolute path of the config file as the server sees it; empty if there is none
 * @param logFile the log file; empty if the server logs to standard output
 * @param bootGuard {@link BootGuard#UNKNOWN} if the settings may have changed since the process started
 */
public record ServerProcess(
        String runId, String release, String directory, String configFile, String logFile, BootGuard bootGuard) {
    static ServerProcess of(InfoReply server, String directory, String logFile, BootGuard bootGuard) {
        return new ServerProcess(
                server.text("run_id"), server.release(), directory, server.text("config_file"), logFile, bootGuard);
    }
}
