package io.slotkeeper.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the TCP ports that a process listens on from Linux's {@code /proc}. */
public final class OpenPorts {
    private static final Pattern LISTENING = Pattern.compile(
            " *\\d+: [0-9A-F]+:([0-9A-F]{4}) [0-9A-F]+:[0-9A-F]{4} 0A \\S+ \\S+ \\S+ +\\d+ +\\d+ (\\d+) .*");

    private OpenPorts() {}

    /** Returns whether this system has {@code /proc}. */
    public static boolean isSupported() {
        return Files.isDirectory(Path.of("/proc/self/fd"));
    }

    public static Set<Integer> of(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        Set<Integer> ports = new TreeSet<>();
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            Set<String> open = files.map(OpenPorts::target).collect(Collectors.toSet());
            for (String table : new String[] {"net/tcp", "net/tcp6"}) {
                for (String line : Files.readAllLines(process.resolve(table))) {
                    Matcher socket = LISTENING.matcher(line);
                    if (socket.matches() && open.contains("socket:[" + socket.group(2) + "]")) {
                        ports.add(Integer.parseInt(socket.group(1), 16));
                    }
                }
            }
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the ports of process " + pid, e);
        }
    }

    /**
     * Returns the target of a file descriptor link, or an empty string if the descriptor was closed after it was
     * listed.
     */
    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException e) {
            return "";
        }
    }
}
