package io.slotkeeper.local;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A redis-server executable that is known to run on this machine, because its {@code --version} has been read.
 *
 * @param path the absolute path of the executable
 * @param version for example {@code 7.0.15}
 * @param origin where the executable was found
 */
public record RedisBinary(Path path, String version, Origin origin) {
    /**
     * The system property that overrides {@link #find()}: {@code embedded}, {@code path}, or the path of an executable.
     * It lets a whole test run use another Redis without changes to the tests.
     */
    public static final String PROPERTY = "slotkeeper.redis.binary";

    /**
     * The environment variable that lists additional server binaries, separated as in the PATH, for tests of features
     * that only some servers have.
     */
    public static final String EXTRA_SERVERS_VARIABLE = "TEST_REDIS_SERVERS";

    /** Where a binary came from. */
    public enum Origin {
        /** Specified by the user. */
        EXPLICIT,
        /** Found on the PATH. */
        PATH,
        /** Shipped inside the embedded-redis library and extracted to the user's cache directory. */
        EMBEDDED
    }

    /** Checks the components. */
    public RedisBinary {
        Objects.requireNonNull(path, "path");
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(origin, "origin");
    }

    /**
     * Returns the default binary: the one that {@link #PROPERTY} selects, else the first {@code redis-server} on the
     * PATH, else the embedded one. The Debian and RPM packages have no embedded server, and use {@code valkey-server}
     * instead.
     *
     * @throws RedisProcessException if that binary does not run on this machine
     */
    public static RedisBinary find() {
        String selection = System.getProperty(PROPERTY, "");
        return switch (selection) {
            case "" -> onPath().orElseGet(RedisBinary::fallback);
            case "embedded" -> embedded();
            case "path" ->
                onPath().orElseThrow(() -> new RedisProcessException("There is no redis-server on the PATH, but "
                        + PROPERTY + "=path requires one. Install redis-server, or unset the property."));
            default -> at(Path.of(selection));
        };
    }

    private static RedisBinary fallback() {
        Optional<Path> valkey = hasEmbedded() ? Optional.empty() : onPath("valkey-server");
        return valkey.map(RedisBinary::foundOnPath).orElseGet(RedisBinary::embedded);
    }

    private static RedisBinary foundOnPath(Path file) {
        return new RedisBinary(file, RedisVersionProbe.read(file), Origin.PATH);
    }

    /** Looks for the library by name, because {@link EmbeddedRedis} cannot run without it. */
    private static boolean hasEmbedded() {
        return RedisBinary.class.getResource("/redis/embedded/core/ExecutableProvider.class") != null;
    }

    /** Returns the first binary of {@link #all()} that matches. */
    public static Optional<RedisBinary> find(Predicate<RedisBinary> filter) {
        return all().filter(filter).findFirst();
    }

    /** Returns the binary of {@link #find()}, followed by those listed in {@link #EXTRA_SERVERS_VARIABLE}. */
    public static Stream<RedisBinary> all() {
        Stream<RedisBinary> extra = Stream.of(Objects.requireNonNullElse(System.getenv(EXTRA_SERVERS_VARIABLE), "")
                        .split(File.pathSeparator, -1))
                .filter(path -> !path.isBlank())
                .map(path -> at(Path.of(path)));
        return Stream.concat(Stream.of(find()), extra);
    }

    /**
     * Returns the binary at a path that the user specified.
     *
     * @throws RedisProcessException if the file is missing, not executable, or not a redis-server that runs on this
     *     machine
     */
    public static RedisBinary at(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        if (!Files.isRegularFile(absolute) || !Files.isExecutable(absolute)) {
            throw new RedisProcessException("The redis-server binary " + absolute
                    + " is not an executable file. Specify the path of a redis-server (6.2 or newer), or omit"
                    + " it to use the one on the PATH.");
        }
        return new RedisBinary(absolute, RedisVersionProbe.read(absolute), Origin.EXPLICIT);
    }

    /**
     * Returns the first {@code redis-server} on the PATH, if any.
     *
     * @throws RedisProcessException if that binary does not run
     */
    public static Optional<RedisBinary> onPath() {
        return onPath("redis-server").map(RedisBinary::foundOnPath);
    }

    /** Returns the first program with this name on the PATH, such as {@code redis-cli}, if any. */
    public static Optional<Path> onPath(String program) {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.of(path.split(File.pathSeparator, -1))
                .filter(directory -> !directory.isBlank())
                .map(directory -> Path.of(directory, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /**
     * Returns the Redis 6.2 binary that the embedded-redis library contains for this operating system and CPU. It is
     * extracted once to {@code $SLOTKEEPER_CACHE_DIR}, {@code $XDG_CACHE_HOME/slotkeeper} or
     * {@code ~/.cache/slotkeeper}.
     *
     * @throws RedisProcessException if there is no binary for this machine, or it does not run
     */
    public static RedisBinary embedded() {
        if (!hasEmbedded()) {
            throw new RedisProcessException("This installation has no embedded server. Install Redis or Valkey, so that"
                    + " redis-server or valkey-server is on the PATH, or use Slotkeeper's tar archive.");
        }
        Path file = EmbeddedRedis.extract();
        return new RedisBinary(file, RedisVersionProbe.read(file), Origin.EMBEDDED);
    }

    /** Returns whether the binary is Valkey, regardless of its file name. */
    public boolean isValkey() {
        return RedisVersionProbe.isValkey(path);
    }

    /** Returns whether the server supports {@code FUNCTION}. The embedded server does not. */
    public boolean hasFunctions() {
        return major() >= 7;
    }

    /**
     * Returns the {@code redis.conf} line that allows {@code DEBUG} for local clients; empty if the version needs none.
     */
    public String debugLine() {
        return major() >= 7 ? "enable-debug-command local" : "";
    }

    /** Returns whether the server was built with TLS. */
    public boolean hasTls() {
        return RedisVersionProbe.hasTls(path);
    }

    /**
     * Returns the arguments that Redis 8 with vector sets needs to load an AOF that contains {@code VADD ... CAS}.
     * Returns none for other servers, which reject them.
     */
    List<String> vectorSetArguments() {
        String setting = "vset-force-single-threaded-execution";
        return major() >= 8 && RedisVersionProbe.accepts(path, setting, "yes")
                ? List.of("--" + setting, "yes")
                : List.of();
    }

    /** Returns whether the server supports atomic slot migration: Redis since 8.4, Valkey since 9. */
    public boolean hasAtomicMigration() {
        return major() > 8 || version.matches("8\\.([4-9]|\\d\\d).*");
    }

    /** Returns the major version, for example 7, or 0 if the version has an unknown format. */
    public int major() {
        String head = version.split("\\.", 2)[0];
        return head.chars().allMatch(Character::isDigit) && !head.isEmpty() ? Integer.parseInt(head) : 0;
    }
}
