package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.BootGuard;
import java.util.Map;

/**
 * The details that a server process reported when the agent first connected to it.
 *
 * @param release the product and version, for example {@code Valkey 9.1.0}
 * @param startedMillis the epoch time of the start, to within a second
 * @param directory the working directory
 * @param configFile the absolute path of the config file as the server sees it; empty if there is none
 * @param logFile the log file; empty if the server logs to standard output
 * @param bootGuard how the process started; {@link BootGuard#UNKNOWN} if the settings may have changed since
 * @param bootSettings the settings of the boot guard as the process started with them; empty in the same case
 */
public record ServerProcess(
        String runId,
        String release,
        int port,
        long startedMillis,
        String directory,
        String configFile,
        String logFile,
        BootGuard bootGuard,
        Map<String, String> bootSettings) {
    static ServerProcess of(
            InfoReply server, String directory, String logFile, BootGuard bootGuard, Map<String, String> bootSettings) {
        return new ServerProcess(
                server.text("run_id"),
                server.release(),
                (int) server.number("tcp_port", 0),
                (server.number("server_time_usec", 0) / 1_000_000 - server.number("uptime_in_seconds", 0) + 1) * 1000,
                directory,
                server.text("config_file"),
                logFile,
                bootGuard,
                bootSettings);
    }
}
