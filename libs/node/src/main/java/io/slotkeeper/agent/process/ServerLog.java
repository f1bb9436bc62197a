package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the log of a server. */
public final class ServerLog {
    /** Matches the first message of each process. */
    static final Pattern START = Pattern.compile("oO0OoO0OoO0Oo \\w+ is starting");

    private static final int SHUTDOWN_TAIL_BYTES = 1024;
    /**
     * The first message is logged right before the save. At {@code loglevel warning}, one of the others is the last
     * line.
     */
    private static final List<String> SHUTDOWN_MESSAGES =
            List.of("Saving the final RDB snapshot before exiting", "User requested shutdown", "scheduling shutdown");

    private ServerLog() {}

    /**
     * Returns the end of the log; empty if the log is not a regular file, because it cannot be read then. Blocks.
     *
     * @param logFile the server's "logfile" setting; empty for standard output
     */
    static String tail(ProcessFiles process, String directory, String logFile, int maxBytes) throws IOException {
        Path log = logFile.isEmpty()
                ? process.standardOutput()
                : process.resolve(Path.of(directory).resolve(logFile).toString());
        return tail(log, maxBytes);
    }

    static String tail(Path log, int maxBytes) throws IOException {
        if (!Files.isRegularFile(log)) {
            return "";
        }
        try (SeekableByteChannel channel = Files.newByteChannel(log)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(maxBytes, channel.size()));
            channel.position(Math.max(0, channel.size() - bytes.capacity())).read(bytes);
            return new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
        }
    }

    /**
     * Detects a server that is saving its final RDB. The server answers no commands during that save, and only its log
     * distinguishes it from a {@code SAVE}, after which the server continues. The shutdown is not detected if the log is
     * not a regular file, because it cannot be read then.
     *
     * <p>Blocks.
     *
     * @param logFile the server's "logfile" setting; empty for standard output
     */
    public static boolean isSavingFinalRdb(ProcessFiles process, String directory, String logFile) throws IOException {
        if (!Files.exists(process.resolve(directory).resolve("temp-" + process.pid() + ".rdb"))) {
            return false;
        }
        return announcesShutdown(tail(process, directory, logFile, SHUTDOWN_TAIL_BYTES), process.pid());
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
                .filter(last -> SHUTDOWN_MESSAGES.stream().anyMatch(last::contains))
                .isPresent();
    }
}
