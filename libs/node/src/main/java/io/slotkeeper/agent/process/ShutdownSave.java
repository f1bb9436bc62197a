package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Detects a server that is saving its final RDB. The server answers no commands during that save, and only its log
 * distinguishes it from a {@code SAVE}, after which the server continues. The shutdown is not detected if the log is
 * not a regular file, because it cannot be read then.
 */
public final class ShutdownSave {
    private static final int TAIL_BYTES = 1024;
    /**
     * The first message is logged right before the save. At {@code loglevel warning}, one of the others is the last
     * line.
     */
    private static final List<String> MESSAGES =
            List.of("Saving the final RDB snapshot before exiting", "User requested shutdown", "scheduling shutdown");

    private ShutdownSave() {}

    /**
     * Returns whether the process is saving its final RDB. Blocks.
     *
     * @param logFile the server's "logfile" setting; empty for standard output
     */
    public static boolean isRunning(ProcessFiles process, String directory, String logFile) throws IOException {
        if (!Files.exists(process.resolve(directory).resolve("temp-" + process.pid() + ".rdb"))) {
            return false;
        }
        return announcesShutdown(ServerLog.tail(process, directory, logFile, TAIL_BYTES), process.pid());
    }

    /**
     * Returns whether the process's last log line announces a shutdown. A failed or aborted shutdown logs further
     * lines.
     */
    static boolean announcesShutdown(String log, long pid) {
        // The plain log format starts with the PID. Valkey's logfmt and JSON formats have a pid field.
        Pattern ofProcess = Pattern.compile("(^|pid=|\"pid\":)" + pid + "\\b");
        return log.lines()
                .filter(line -> ofProcess.matcher(line).find())
                .reduce((earlier, later) -> later)
                .filter(last -> MESSAGES.stream().anyMatch(last::contains))
                .isPresent();
    }
}
