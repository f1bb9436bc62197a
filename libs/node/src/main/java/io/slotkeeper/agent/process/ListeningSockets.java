package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks in Linux's {@code /proc} whether a process listens on a TCP port. Stateless; reads files, so it must not run
 * on an event loop.
 */
final class ListeningSockets {
    /** Captures the local port and the inode of a socket in state 0A, which is LISTEN. */
    private static final Pattern LISTENING = Pattern.compile(
            " *[0-9]+: [0-9A-F]+:([0-9A-F]{4}) [0-9A-F]+:[0-9A-F]{4} 0A [^ ]+ [^ ]+ [^ ]+ +[0-9]+ +[0-9]+ ([0-9]+) .*");

    private static final List<String> TABLES = List.of("net/tcp", "net/tcp6");

    private ListeningSockets() {}

    /**
     * Returns whether a process has a listening socket on the port, in any network namespace.
     *
     * @param process the process's directory in {@code /proc}
     * @throws IOException if the process's files are not readable or the process has exited
     */
    static boolean isListening(Path process, int port) throws IOException {
        Set<String> sockets = inNamespaceOf(process, port);
        if (sockets.isEmpty()) {
            return false;
        }
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            return files.anyMatch(file -> sockets.contains(target(file)));
        }
    }

    /** Returns the sockets that listen on the port in the network namespace of a process, whoever holds them. */
    static Set<String> inNamespaceOf(Path process, int port) throws IOException {
        Set<String> sockets = new HashSet<>();
        for (String table : TABLES) {
            Path file = process.resolve(table);
            if (Files.exists(file)) {
                for (String line : Files.readAllLines(file, StandardCharsets.US_ASCII)) {
                    Matcher socket = LISTENING.matcher(line);
                    if (socket.matches() && Integer.parseInt(socket.group(1), 16) == port) {
                        sockets.add("socket:[" + socket.group(2) + "]");
                    }
                }
            }
        }
        return sockets;
    }

    /** Returns the target of a file descriptor link; empty if the descriptor was closed after it was listed. */
    private static String target(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException e) {
            return "";
        }
    }
}
