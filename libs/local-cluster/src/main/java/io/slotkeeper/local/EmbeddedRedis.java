package io.slotkeeper.local;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import redis.embedded.core.ExecutableProvider;
import redis.embedded.model.OsArchitecture;

/** Extracts the redis-server binary from the embedded-redis library. */
final class EmbeddedRedis {
    private EmbeddedRedis() {}

    /**
     * Returns the extracted executable. An existing file is replaced only if its size differs from the library's copy.
     */
    static Path extract() {
        return extract(cacheDirectory(System.getenv()));
    }

    static Path extract(Path directory) {
        String resource = resourceName();
        try {

            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Path target = directory.resolve(resource);
            URLConnection content = open(resource);
            if (!Files.isExecutable(target) || Files.size(target) != content.getContentLengthLong()) {
                write(content, target);
            }
            return target;
        } catch (IOException e) {
            throw new RedisProcessException(
                    "The embedded redis-server cannot be extracted to " + directory + ": " + e
                            + ". Make the directory writable, set SLOTKEEPER_CACHE_DIR, or install redis-server.",
                    e);
        }
    }

    private static String resourceName() {
        String resource = null;
        try {
            resource = ExecutableProvider.newProvidedVersionsMap().get(OsArchitecture.detectOSandArchitecture());
        } catch (RuntimeException e) {
            throw new RedisProcessException(
                    "No embedded redis-server exists for this machine. Install redis-server.", e);
        }
        if (resource == null || resource.endsWith(".exe")) {
            throw new RedisProcessException("No embedded redis-server exists for " + System.getProperty("os.name")
                    + " on " + System.getProperty("os.arch") + ". Install redis-server 6.2 or newer.");
        }
        return resource.startsWith("/") ? resource.substring(1) : resource;
    }

    private static URLConnection open(String resource) throws IOException {
        return Objects.requireNonNull(
                        ExecutableProvider.class.getResource("/" + resource),
                        () -> "the embedded-redis library does not contain " + resource)
                .openConnection();
    }

    /**
     * Writes a temporary file and renames it, so that two processes that extract concurrently both get a complete file.
     */
    private static void write(URLConnection content, Path target) throws IOException {
        Path temporary = Files.createTempFile(target.getParent(), "redis-server", ".part");
        try (InputStream in = content.getInputStream()) {
            Files.write(temporary, in.readAllBytes());
        }
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwx------"));
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Returns the cache directory, chosen in the same order as in the launcher script. */
    static Path cacheDirectory(Map<String, String> environment) {
        // The JVM takes user.home from the passwd entry, which may be missing or read-only for a service user.
        Path home = path(environment, "HOME").orElseGet(() -> Path.of(System.getProperty("user.home")));
        Path caches = path(environment, "XDG_CACHE_HOME").orElseGet(() -> home.resolve(".cache"));
        return path(environment, "SLOTKEEPER_CACHE_DIR")
                .or(() -> path(environment, "CACHE_DIRECTORY"))
                .orElseGet(() -> caches.resolve("slotkeeper"));
    }

    private static Optional<Path> path(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }
}
