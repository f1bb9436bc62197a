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

/** Which clients take part, and where the libraries are that do not come with the bench. */
final class ClientChoice {
    @Option(
            names = "--clients",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "jedis,lettuce,vertx,redisson,ioredis,node-redis",
            converter = ClientNameConverter.class,
            description = "Which. Default: ${DEFAULT-VALUE}.")
    List<MeasuredClient> clients;

    @Option(
            names = "--node-modules",
            paramLabel = "DIR",
            description = "Where npm has installed ioredis and redis; without it they are left out. Needs Node.js.")
    Path nodeModules;

    @Option(
            names = "--redisson",
            paramLabel = "CLASSPATH",
            description =
                    "The jars of Redisson and of what it needs, for example 'lib/*'; without it Redisson is left out.")
    String redisson;

    @Option(
            names = "--adapters-only",
            fallbackValue = "true",
            description = "Leave out the clients as they are, which take long to come back.")
    boolean adaptersOnly;

    ProgramLibraries libraries() {
        return new ProgramLibraries(Optional.ofNullable(nodeModules), Optional.ofNullable(redisson));
    }

    /** Those that can. */
    List<MeasuredClient> present() {
        return clients.stream().filter(client -> !isAbsent(client)).toList();
    }

    /** One line on those that are left out, and what adds them. */
    Optional<String> leftOut() {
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

    /** Refuses what cannot be measured, before anything is started. */
    void check(CommandSpec spec) {
        present().stream()
                .filter(ClientProgram.class::isInstance)
                .map(client -> ((ClientProgram) client).complaint(libraries()))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(complaint -> {
                    throw new ParameterException(spec.commandLine(), complaint);
                });
        if (present().isEmpty()) {
            throw new ParameterException(spec.commandLine(), leftOut().orElse("None of these clients has an adapter."));
        }
    }

    private boolean isAbsent(MeasuredClient client) {
        return client instanceof ClientProgram program && (adaptersOnly || !program.isNamed(libraries()));
    }
}
