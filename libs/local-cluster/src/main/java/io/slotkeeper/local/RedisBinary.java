package io.slotkeeper.local;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    private static final Pattern VERSION = Pattern.compile("\\bv=(\\S+)");
    private static final long TIMEOUT_SECONDS = 10;

    /** Where a binary came from. */
    public enum Origin {
        /** Specified by the user. */
        EXPLICIT,
        /** Found on the PATH. */
        PATH,
        /** Shipped inside the embedded-redis library and extracted to the user's cache directory. */
        EMBEDDED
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
        return valkey.map(file -> probe(file, Origin.PATH)).orElseGet(RedisBinary::embedded);
    }

    /** Runs the binary, to check that it works on this machine. */
    private static RedisBinary probe(Path file, Origin origin) {
        String output = outputOf(file, "--version");
        Matcher version = VERSION.matcher(output);
        if (!version.find()) {
            throw new RedisProcessException(file + " --version did not print a redis-server version: \""
                    + output.strip() + "\". " + advice(output));
        }
        return new RedisBinary(file, version.group(1), origin);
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
        return probe(absolute, Origin.EXPLICIT);
    }

    /**
     * Returns the first {@code redis-server} on the PATH, if any.
     *
     * @throws RedisProcessException if that binary does not run
     */
    public static Optional<RedisBinary> onPath() {
        return onPath("redis-server").map(file -> probe(file, Origin.PATH));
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
        return probe(EmbeddedRedis.extract(), Origin.EMBEDDED);
    }

    /** Returns whether the binary is Valkey, regardless of its file name. */
    public boolean isValkey() {
        return outputOf(path, "--version").startsWith("Valkey");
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
        // Every server rejects the maxmemory value, so it exits immediately.
        return !outputOf(path, "--tls-port", "0", "--maxmemory", "none").contains("'tls-port");
    }

    /**
     * Returns the arguments that Redis 8 with vector sets needs to load an AOF that contains {@code VADD ... CAS}.
     * Returns none for other servers, which reject them.
     */
    List<String> vectorSetArguments() {
        String setting = "vset-force-single-threaded-execution";
        // Without a port, the server exits right after it has checked its configuration.
        return major() >= 8
                        && outputOf(path, "--port", "0", "--" + setting, "yes").contains("not listen anywhere")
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

    private static String outputOf(Path binary, String... arguments) {
        try {
            // Use a file instead of a pipe: reading a pipe would block forever if the program did not exit.
            Path output = Files.createTempFile("redis-version", ".txt");
            try {
                List<String> command = new ArrayList<>(List.of(arguments));
                command.add(0, binary.toString());
                Process process = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
                awaitExit(binary, process);
                return Files.readString(output, StandardCharsets.UTF_8);
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new RedisProcessException(
                    binary + " cannot be run: " + e.getMessage() + ". " + advice(String.valueOf(e.getMessage())), e);
        }
    }

    private static void awaitExit(Path binary, Process process) {
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new RedisProcessException(
                        binary + " did not exit within " + TIMEOUT_SECONDS + " s. " + advice(""));
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(
                    new java.io.InterruptedIOException("interrupted while waiting for redis-server to exit"));
        }
    }

    private static String advice(String output) {
        String cause = output.contains("libssl") || output.contains("libcrypto")
                ? "It needs OpenSSL 3 (libssl.so.3), which this machine lacks. "
                : "";
        return cause + "Install redis-server 6.2 or newer (Debian, Ubuntu: apt-get install redis-server)"
                + " or specify another binary.";
    }
}
