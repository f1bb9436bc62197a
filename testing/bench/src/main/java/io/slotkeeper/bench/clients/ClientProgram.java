package io.slotkeeper.bench.clients;

import io.slotkeeper.bench.cluster.BenchDirectory;
import io.slotkeeper.bench.cluster.BenchFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;

/**
 * The client libraries that are not bundled, and that the user must supply. Each application runs in its own process
 * with the library's defaults, and knows only the topology port.
 */
public enum ClientProgram implements MeasuredClient {
    REDISSON(ProgramRuntime.JAVA, "redisson", "Redisson"),
    IOREDIS(ProgramRuntime.NODE, "ioredis", "ioredis"),
    NODE_REDIS(ProgramRuntime.NODE, "redis", "node-redis");

    private final ProgramRuntime runtime;
    private final String module;
    private final String label;

    ClientProgram(ProgramRuntime runtime, String module, String label) {
        this.runtime = runtime;
        this.module = module;
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }

    /** Returns the option that locates the library. */
    public String option() {
        return runtime.option();
    }

    /** Returns whether that option was given. */
    public boolean isSupplied(ProgramLibraries libraries) {
        return runtime.isSupplied(libraries);
    }

    /** Returns the problem with the supplied library, and how to fix it; empty if there is none. */
    public Optional<String> findProblem(ProgramLibraries libraries) {
        return runtime.findProblem(libraries, module);
    }

    @Override
    public void start(ApplicationContext context, boolean plain, Consumer<Application> started) {
        if (plain) {
            started.accept(run(context.topologyPort(), context.libraries()));
        }
    }

    /** Starts one application. */
    Application run(HostAndPort topologyPort, ProgramLibraries libraries) {
        BenchDirectory directory = BenchDirectory.create();
        ProcessBuilder command = runtime.launcher(libraries, module);
        command.command()
                .addAll(List.of(
                        copyOfSource(directory.path()).toString(),
                        label,
                        topologyPort.getHost(),
                        Integer.toString(topologyPort.getPort()),
                        Integer.toString(Application.WRITERS),
                        Integer.toString(Application.READERS),
                        Long.toString(Application.PAUSE.toMillis())));
        return ProcessApplication.start(label, directory, command);
    }

    private Path copyOfSource(Path directory) {
        Path copy = directory.resolve(runtime.source());
        try (InputStream source = ClientProgram.class.getResourceAsStream(runtime.source())) {
            Files.copy(source, copy);
            return copy;
        } catch (IOException e) {
            throw new BenchFailure(copy + " cannot be written: " + e.getMessage(), e);
        }
    }
}
