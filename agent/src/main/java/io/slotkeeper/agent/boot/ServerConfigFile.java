package io.slotkeeper.agent.boot;

import io.slotkeeper.agent.node.ServerProcess;
import io.slotkeeper.agent.process.ProcessFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A server's config file. It is changed in place, so it keeps its owner, mode and links, and may be a bind mount. All methods block.
 *
 * @param resolver turns an absolute path of the server into a path of the agent
 */
record ServerConfigFile(ServerProcess server, Function<String, Path> resolver) {
    static ServerConfigFile of(ServerProcess server, ProcessFiles files) {
        return new ServerConfigFile(server, files::resolve);
    }

    /** Returns the same file by a path that outlasts the server's process; empty if the server has another root directory. */
    Optional<ServerConfigFile> withoutProcess() throws IOException {
        ServerConfigFile direct = new ServerConfigFile(server, Path::of);
        return Files.exists(direct.path()) && Files.isSameFile(direct.path(), path())
                ? Optional.of(direct)
                : Optional.empty();
    }

    private Path path() {
        return resolver.apply(server.configFile());
    }

    /** Returns a value that changes with the file's content, and with the agent's right to write it. */
    Object version() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path(), BasicFileAttributes.class);
        if (!attributes.isRegularFile()) {
            throw new IOException("it is not a regular file");
        }
        return List.of(attributes.size(), attributes.lastModifiedTime(), isWritable());
    }

    boolean isWritable() {
        return Files.isWritable(path());
    }

    /** Returns whether the running process has started from the current content. */
    boolean predatesProcess() throws IOException {
        return Files.getLastModifiedTime(path()).toMillis() <= server.startedMillis();
    }

    ConfigText read() throws IOException {
        return new ConfigText(Files.readString(path(), StandardCharsets.ISO_8859_1), this::readIncluded);
    }

    private String readIncluded(String pattern) {
        Path included = resolver.apply(pattern.startsWith("/") ? pattern : server.directory() + "/" + pattern);
        if (!Files.isDirectory(included.getParent())) {
            return "";
        }
        try (DirectoryStream<Path> matches = Files.newDirectoryStream(
                included.getParent(), included.getFileName().toString())) {
            TreeSet<Path> sorted = new TreeSet<>();
            matches.forEach(sorted::add);
            StringBuilder text = new StringBuilder();
            for (Path file : sorted) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1)).append('\n');
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes the part of the text that has changed. A failed write is undone, because a server does not start with half a line.
     *
     * @throws IOException also if the file no longer has the former text
     */
    void replace(String former, String text) throws IOException {
        byte[] before = former.getBytes(StandardCharsets.ISO_8859_1);
        byte[] after = text.getBytes(StandardCharsets.ISO_8859_1);
        int from = Arrays.mismatch(before, after);
        if (from < 0) {
            return;
        }
        try (FileChannel file = FileChannel.open(path(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (!Arrays.equals(Channels.newInputStream(file).readAllBytes(), before)) {
                throw new IOException("another process is changing it");
            }
            try {
                write(file, after, from);
            } catch (IOException e) {
                write(file, before, from);
                throw e;
            }
        }
    }

    private static void write(FileChannel file, byte[] content, int from) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(content, from, content.length - from);
        while (rest.hasRemaining()) {
            file.write(rest, rest.position());
        }
        file.truncate(content.length);
        file.force(false);
    }
}
