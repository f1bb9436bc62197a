package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.BootGuard;

/**
 * What a server process reported when the agent first reached it.
 *
 * @param release product and version, for example {@code Valkey 9.1.0}
 * @param directory its working directory
 * @param configFile absolute path as the server sees it; empty without one
 * @param logFile empty when the server logs to standard output
 * @param bootGuard {@link BootGuard#UNKNOWN} if its settings may have been changed since its start
 */
public record ServerProcess(
        String runId, String release, String directory, String configFile, String logFile, BootGuard bootGuard) {
    static ServerProcess of(InfoReply server, String directory, String logFile, BootGuard bootGuard) {
        return new ServerProcess(
                server.text("run_id"), server.release(), directory, server.text("config_file"), logFile, bootGuard);
    }
}
