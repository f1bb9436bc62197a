package io.slotkeeper.system;

import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.testkit.OutageMeter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;

/** The processes or the thread of one {@link SentinelClient}. Not thread-safe. */
final class RunningClient implements AutoCloseable {
    private static final Path PROGRAMS = Path.of("src", "test", "resources", "sentinel-clients");
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final SentinelClient library;
    private final List<HostAndPort> sentinels;
    private final Path errorOutput;
    private final ClientLog log;
    private final List<Runnable> stops = new ArrayList<>();

    /** Creates the client without starting it. The standard error of its processes goes to a file in {@code logs}. */
    RunningClient(SentinelClient library, List<HostAndPort> sentinels, Path logs) {
        this.library = library;
        this.sentinels = List.copyOf(sentinels);
        this.errorOutput = logs.resolve(library.label() + ".log");
        this.log = new ClientLog(library.isQueue());
    }

    SentinelClient library() {
        return library;
    }

    List<HostAndPort> sentinels() {
        return sentinels;
    }

    ClientLog log() {
        return log;
    }

    /** Returns the key of a write. */
    String key(long number) {
        return library.label().toLowerCase(Locale.ROOT) + ":" + number;
    }

    /** Starts a program whose standard output goes to the {@link ClientLog}. */
    void run(String... command) {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(PROGRAMS.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(errorOutput.toFile()));
        builder.environment()
                .put("SENTINELS", sentinels.stream().map(HostAndPort::toString).collect(Collectors.joining(",")));
        builder.environment().put("NODE_PATH", SentinelClient.installed("node_modules"));
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        try {
            Process process = ProcessReaper.start(builder);
            stops.add(() -> {
                List<ProcessHandle> workers = process.descendants().toList();
                // Unlike Process.destroyForcibly, this leaves the output open until the reader has reached its end.
                process.toHandle().destroyForcibly();
                workers.forEach(ProcessHandle::destroyForcibly);
            });
            Thread reader = new Thread(() -> read(process), library.label());
            reader.setDaemon(true);
            reader.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + command[0], e);
        }
    }

    private void read(Process process) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(log::accept);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the output of " + library.label(), e);
        }
    }

    /** Starts a thread that writes with a Java library, which {@code member} belongs to. */
    void write(Class<?> member, BiConsumer<String, String> set, Runnable close) {
        String jar = member.getProtectionDomain().getCodeSource().getLocation().getPath();
        log.accept("version " + jar.replaceFirst(".*-(\\d[^/]*)\\.jar", "$1"));
        OutageMeter thread = OutageMeter.start(1, PAUSE, (index, number) -> {
            try {
                set.accept(key(number), Long.toString(number));
                log.accept("ack " + number);
            } catch (RuntimeException e) {
                log.accept("error " + e.getClass().getSimpleName());
            }
        });
        stops.add(thread::close);
        stops.add(close);
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }
}
