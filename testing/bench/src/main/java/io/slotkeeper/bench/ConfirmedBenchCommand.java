package io.slotkeeper.bench;

import io.slotkeeper.bench.clients.ClientLibrary;
import io.slotkeeper.bench.clients.ConfirmedBench;
import io.slotkeeper.cli.config.EnumConverter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench confirmed}. */
@Command(
        name = "confirmed",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Compare the throughput of plain and confirmed writes through each adapter, in alternating rounds on"
                        + " one cluster. Exits with 1 if a write fails.")
final class ConfirmedBenchCommand implements Callable<Integer> {
    @Option(
            names = "--clients",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "jedis,lettuce,vertx",
            converter = LibraryConverter.class,
            description = "The adapters to measure. Default: ${DEFAULT-VALUE}.")
    List<ClientLibrary> clients;

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "50",
            converter = Bounded.Threads.class,
            description = "Number of threads, each with one write in flight. Default: ${DEFAULT-VALUE}.")
    int threads;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Number of rounds of each kind, after two to warm up. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Seconds.class,
            description = "Length of a round. Default: ${DEFAULT-VALUE}.")
    int seconds;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description = "Number of shards, 1 to 64. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Replicas.class,
            description = "Replicas per shard, 1 to 5. Default: ${DEFAULT-VALUE}.")
    int replicas;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) -> new ConfirmedBench(
                        redis.layout(shards, replicas), threads, rounds, Duration.ofSeconds(seconds), progress)
                .run(session, clients));
    }

    /** Converts the lower-case names of the libraries that have an adapter. */
    static final class LibraryConverter extends EnumConverter<ClientLibrary> {
        LibraryConverter() {
            super(ClientLibrary.class, "is not a client with an adapter");
        }
    }
}
