package io.slotkeeper.cli.setup.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file as it should be on the host.
 *
 * @param content the bytes, one per character
 * @param mode the permissions, such as {@code rw-------}
 * @param showLines whether the plan shows the lines that change
 */
record HostFile(String path, String content, String owner, String mode, boolean showLines) {
    private static final String SECRET_LINE =
            "(?i)^(.*?(requirepass|masterauth|user \\S+ on|rename.command|password(?!s|.file)|token(?!s|.file))[ :=]+).*";

    static HostFile secret(String path, String text, String owner) {
        return new HostFile(path, bytes(text), owner, "rw-------", false);
    }

    static HostFile certificate(String path, String text) {
        return new HostFile(path, bytes(text), "root", "rw-r--r--", false);
    }

    static HostFile settings(String path, String text, String mode) {
        return new HostFile(path, bytes(text), "root", mode, true);
    }

    HostFile ownedBy(String user) {
        return new HostFile(path, content, user, mode, showLines);
    }

    private static String bytes(String text) {
        return new String((text.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    boolean hasContent(Machine machine) throws IOException {
        return current(machine).filter(content::equals).isPresent();
    }

    /** Returns the step that writes the file; empty if its content, owner and mode are right. */
    Optional<Change> change(Machine machine) throws IOException {
        Path file = machine.path(path);
        Optional<String> current = current(machine);
        boolean sameContent = current.filter(content::equals).isPresent();
        if (sameContent
                && machine.ownerOf(file).equals(owner)
                && Files.getPosixFilePermissions(file).equals(PosixFilePermissions.fromString(mode))) {
            return Optional.empty();
        }
        String verb = current.isEmpty() ? "create " : sameContent ? "correct the rights of " : "change ";
        return Optional.of(new Change(
                verb + path + " (" + owner + ", " + mode + ")",
                showLines ? difference(current.orElse("")) : List.of(),
                () -> write(machine)));
    }

    Optional<String> current(Machine machine) throws IOException {
        Path file = machine.path(path);
        return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1)) : Optional.empty();
    }

    private List<String> difference(String current) {
        return Stream.concat(onlyIn(current, content, "- "), onlyIn(content, current, "+ "))
                .map(line -> line.replaceFirst(SECRET_LINE, "$1(hidden)"))
                .toList();
    }

    private static Stream<String> onlyIn(String text, String other, String sign) {
        // Appended lines all count, even if an earlier line is the same.
        boolean appended = text.startsWith(other) && other.endsWith("\n");
        List<String> known = appended ? List.of() : other.lines().toList();
        return text.substring(appended ? other.length() : 0)
                .lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#") && !known.contains(line))
                .map(line -> sign + line);
    }

    void write(Machine machine) throws IOException {
        Path file = machine.path(path);
        createDirectory(file.getParent());
        Path partial = Files.createTempFile(file.getParent(), ".", ".part");
        try {
            try (FileChannel out = FileChannel.open(partial, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(content);
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                out.force(true);
            }
            // The server's user may write to the directory, so no step follows a link.
            Files.getFileAttributeView(partial, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setPermissions(PosixFilePermissions.fromString(mode));
            machine.setOwner(partial, owner);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Creates a directory that all users can read, whatever the umask is. */
    static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            createDirectory(directory.getParent());
            Files.setPosixFilePermissions(
                    Files.createDirectories(directory), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Override
    public String toString() {
        return "HostFile[" + path + "]";
    }
}
