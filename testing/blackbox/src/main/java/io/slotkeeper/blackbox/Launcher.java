package io.slotkeeper.blackbox;

import io.slotkeeper.blackbox.lab.Sandbox;
import io.slotkeeper.blackbox.lab.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the launcher to test, and installs an archive as docs/cli.md describes. */
final class Launcher {
    private Launcher() {}

    static Path prepare(Options options) throws IOException {
        Path given = options.has("launcher")
                ? Path.of(options.get("launcher").orElseThrow()).toAbsolutePath()
                : builtArchive();
        if (!Files.isRegularFile(given)) {
            throw new IllegalArgumentException(given + " does not exist");
        }
        return given.toString().endsWith(".tar.gz") ? install(given, options) : given;
    }

    private static Path builtArchive() throws IOException {
        Path directory = Options.module().resolve("../../dist/target").normalize();
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> file.getFileName().toString().matches("slotkeeper-\\d.*\\.tar\\.gz"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            directory + " has no archive. Run: ./mvnw -pl dist -am -DskipTests package"));
        }
    }

    private static Path install(Path archive, Options options) throws IOException {
        Path directory = Options.module().resolve("target/product");
        Path launcher = directory.resolve("bin/slotkeeper");
        Path stamp = directory.resolve("unpacked-from");
        String identity = archive + " " + Files.getLastModifiedTime(archive);
        if (Files.exists(stamp) && Files.readString(stamp).equals(identity)) {
            return launcher;
        }
        Shell.run("rm", "-rf", directory.toString());
        Files.createDirectories(directory);
        Shell.run("tar", "-xzf", archive.toString(), "--strip-components=1", "-C", directory.toString());
        // The rounds restart hundreds of JVMs, and CDS archives halve the cost of each start.
        Shell.Result cds = Shell.attempt(
                options.product(launcher).command(Sandbox.around(List.of(launcher.toString(), "build-cds"))));
        if (cds.code() != 0) {
            throw new IOException("slotkeeper build-cds failed: " + cds.output());
        }
        Files.writeString(stamp, identity);
        return launcher;
    }
}
