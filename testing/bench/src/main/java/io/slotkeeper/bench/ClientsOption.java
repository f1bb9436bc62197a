package io.slotkeeper.bench;

import io.slotkeeper.bench.clients.ClientProgram;
import io.slotkeeper.bench.clients.MeasuredClient;
import io.slotkeeper.bench.clients.ProgramLibraries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that select the clients to measure, and locate the libraries that are not bundled. */
final class ClientsOption {
    @Option(
            names = "--clients",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "jedis,lettuce,vertx,redisson,ioredis,node-redis",
            converter = ClientNameConverter.class,
            description = "Clients to measure. Default: ${DEFAULT-VALUE}.")
    List<MeasuredClient> clients;

    @Option(
            names = "--node-modules",
            paramLabel = "DIR",
            description =
                    "Directory in which npm has installed ioredis and redis. Without it, these clients are skipped. Needs Node.js.")
    Path nodeModules;

    @Option(
            names = "--redisson",
            paramLabel = "CLASSPATH",
            description =
                    "Class path of Redisson and its dependencies, for example 'lib/*'. Without it, Redisson is skipped.")
    String redisson;

    @Option(
            names = "--adapters-only",
            fallbackValue = "true",
            description = "Skip the clients without an adapter, which take long to recover.")
    boolean adaptersOnly;

    ProgramLibraries libraries() {
        return new ProgramLibraries(Optional.ofNullable(nodeModules), Optional.ofNullable(redisson));
    }

    /** Returns the selected clients that can be measured. */
    List<MeasuredClient> available() {
        return clients.stream().filter(client -> !isAbsent(client)).toList();
    }

    /** Returns a line that names the skipped clients and the options that would add them. */
    Optional<String> skippedNotice() {
        List<ClientProgram> absent = clients.stream()
                .filter(this::isAbsent)
                .map(ClientProgram.class::cast)
                .toList();
        return absent.isEmpty() || adaptersOnly
                ? Optional.empty()
                : Optional.of("Left out: "
                        + absent.stream().map(ClientProgram::label).collect(Collectors.joining(", ")) + ". To add: "
                        + absent.stream().map(ClientProgram::option).distinct().collect(Collectors.joining(", "))
                        + ".");
    }

    /** Rejects a selection that cannot be measured, before anything is started. */
    void check(CommandSpec spec) {
        available().stream()
                .filter(ClientProgram.class::isInstance)
                .map(client -> ((ClientProgram) client).findProblem(libraries()))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(problem -> {
                    throw new ParameterException(spec.commandLine(), problem);
                });
        if (available().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), skippedNotice().orElse("None of these clients has an adapter."));
        }
    }

    private boolean isAbsent(MeasuredClient client) {
        return client instanceof ClientProgram program && (adaptersOnly || !program.isSupplied(libraries()));
    }
}
