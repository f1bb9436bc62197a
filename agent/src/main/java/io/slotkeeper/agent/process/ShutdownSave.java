package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises a server that is saving its final RDB. It answers no command then, and only its log distinguishes that from a {@code SAVE}, after which
 * it goes on. A log that is not a regular file cannot be read, so such a shutdown is not recognised.
 */
public final class ShutdownSave {
    private static final int TAIL_BYTES = 1024;
    /** The first is logged right before the save; at {@code loglevel warning} one of the others is the last line. */
    private static final List<String> MESSAGES =
            List.of("Saving the final RDB snapshot before exiting", "User requested shutdown", "scheduling shutdown");

    private ShutdownSave() {}

    /**
     * Blocks.
     *
     * @param logFile as the server names it; empty for standard output
     */
    public static boolean isRunning(ProcessFiles process, String directory, String logFile) throws IOException {
        if (!Files.exists(process.resolve(directory).resolve("temp-" + process.pid() + ".rdb"))) {
            return false;
        }
        Path log = logFile.isEmpty()
                ? process.standardOutput()
                : process.resolve(Path.of(directory).resolve(logFile).toString());
        return Files.isRegularFile(log) && announcesShutdown(tail(log), process.pid());
    }

    /** Whether the last line of that process announces its shutdown. A failed or aborted shutdown logs further lines. */
    static boolean announcesShutdown(String log, long pid) {
        // The plain format begins with the pid; Valkey's logfmt and JSON formats name it.
        Pattern ofProcess = Pattern.compile("(^|pid=|\"pid\":)" + pid + "\\b");
        return log.lines()
                .filter(line -> ofProcess.matcher(line).find())
                .reduce((earlier, later) -> later)
                .filter(last -> MESSAGES.stream().anyMatch(last::contains))
                .isPresent();
    }

    private static String tail(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(TAIL_BYTES);
            channel.position(Math.max(0, channel.size() - TAIL_BYTES)).read(bytes);
            return StandardCharsets.ISO_8859_1.decode(bytes.flip()).toString();
        }
    }
}
