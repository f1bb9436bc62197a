package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The earlier processes of a server that saved their data and exited in order. A final RDB or AOF looks like any other, so only
 * these sources show that:
 *
 * <ul>
 *   <li>the file {@value #STARTS} in the data directory. A start script adds a unique line for each start, and empties the file
 *       after a crash;
 *   <li>the server's log at {@code loglevel notice}, which names each process by its PID.
 * </ul>
 *
 * @param current the name of the running process in that source
 * @param predecessors the processes since which all have exited in order, newest first
 */
public record OrderlyExits(String current, List<String> predecessors) {
    private static final String STARTS = "orderly-starts";
    private static final int TAIL_BYTES = 1 << 20;
    private static final int MAX_PROCESSES = 8;
    private static final String SHUTDOWN = "User requested shutdown";
    private static final String EXIT = "is now ready to exit";

    /** The plain log format starts with the PID. Valkey's logfmt and JSON formats have a pid field. */
    private static final Pattern PID = Pattern.compile("(?:^|pid=|\"pid\":)([0-9]+)\\b");

    public OrderlyExits {
        predecessors = predecessors.stream().distinct().limit(MAX_PROCESSES).toList();
    }

    /**
     * Reads the source that the server has. Blocks.
     *
     * @param logFile the server's "logfile" setting; empty for standard output
     * @param fromAof whether the current process has loaded an AOF, and not an RDB
     */
    public static OrderlyExits of(ProcessFiles process, String directory, String logFile, boolean fromAof)
            throws IOException {
        Path starts = process.resolve(directory).resolve(STARTS);
        return Files.exists(starts)
                ? ofStarts(Files.readAllLines(starts, StandardCharsets.ISO_8859_1), fromAof)
                : new OrderlyExits(
                        Long.toString(process.pid()),
                        ofLog(ServerLog.tail(process, directory, logFile, TAIL_BYTES), fromAof));
    }

    /** An orderly exit always completes the AOF, but need not save an RDB. */
    static OrderlyExits ofStarts(List<String> lines, boolean fromAof) {
        List<String> newestFirst = new ArrayList<>(lines.reversed());
        String current = newestFirst.isEmpty() ? "" : newestFirst.removeFirst();
        return new OrderlyExits(current, fromAof ? newestFirst : List.of());
    }

    /** Containers reuse PIDs, so a PID does not count if the last process that crashed had it too. */
    static List<String> ofLog(String log, boolean fromAof) {
        String[] runs = ServerLog.START.split(log, -1);
        List<String> orderly = new ArrayList<>();
        for (int i = runs.length - 2; i >= 0; i--) {
            Optional<String> pid = orderlyExit(runs[i], fromAof);
            if (pid.isEmpty()) {
                // The first line is the rest of the start message. The text before the first start may belong to no
                // process.
                if (i > 0) {
                    runs[i].lines()
                            .skip(1)
                            .findFirst()
                            .flatMap(OrderlyExits::pidOf)
                            .ifPresent(crashed -> orderly.removeIf(crashed::equals));
                }
                break;
            }
            orderly.add(pid.get());
        }
        return orderly;
    }

    /** Returns the PID of a process whose last shutdown has saved the file that is loaded, and has completed. */
    private static Optional<String> orderlyExit(String run, boolean fromAof) {
        String shutdown = run.contains(SHUTDOWN) ? run.substring(run.lastIndexOf(SHUTDOWN)) : "";
        int finalRdb = shutdown.indexOf("Saving the final RDB");
        boolean saved = fromAof
                ? shutdown.contains("Calling fsync() on the AOF")
                        && !shutdown.contains("Fail to fsync")
                        && !shutdown.contains("Error writing to the AOF")
                        && !shutdown.contains("Writing initial AOF")
                : finalRdb >= 0 && shutdown.indexOf("DB saved on disk", finalRdb) >= 0;
        return shutdown.lines()
                .filter(line -> saved && line.contains(EXIT))
                .findFirst()
                .flatMap(OrderlyExits::pidOf);
    }

    private static Optional<String> pidOf(String line) {
        Matcher pid = PID.matcher(line);
        return pid.find() ? Optional.of(pid.group(1)) : Optional.empty();
    }
}
