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
 * Libraries that do not come with the bench, so that whoever wants to measure them names them. Each application is a process of its own and knows
 * nothing but the topology port. All have their defaults.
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

    /** The option that names its library. */
    public String option() {
        return runtime.option();
    }

    /** Whether that option was given. */
    public boolean isNamed(ProgramLibraries libraries) {
        return runtime.isNamed(libraries);
    }

    /** What is wrong with the library that was named, and the remedy. */
    public Optional<String> complaint(ProgramLibraries libraries) {
        return runtime.complaint(libraries, module);
    }

    @Override
    public void start(Surroundings surroundings, boolean plain, Consumer<Application> started) {
        if (plain) {
            started.accept(run(surroundings.topologyPort(), surroundings.libraries()));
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
