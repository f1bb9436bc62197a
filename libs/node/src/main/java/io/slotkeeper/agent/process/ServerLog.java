package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the log of a server. */
final class ServerLog {
    /** Matches the first message of each process. */
    static final Pattern START = Pattern.compile("oO0OoO0OoO0Oo \\w+ is starting");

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
}
