package io.slotkeeper.bench;

import io.slotkeeper.bench.clients.ClientFault;
import io.slotkeeper.bench.clients.ClientsBench;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.cli.config.EnumConverter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench clients}. */
@Command(
        name = "clients",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure how applications experience a switchover, a crash, a hang, a slot migration and the loss of a node."
                        + " Runs Jedis, Lettuce and the Vert.x Redis client side by side, with and without the slot map adapters,"
                        + " and also Redisson, ioredis and node-redis if they are installed."
                        + " Exits with 1 if a client with an adapter gets an error.")
final class ClientsCommand implements Callable<Integer> {
    private static final int SHARDS = 3;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Number of faults of each kind. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "none,switchover,crash,hang,rebalance,loss",
            converter = FaultConverter.class,
            description = "Faults to inject; 'none' measures the machine's own noise. Default: ${DEFAULT-VALUE}.")
    List<ClientFault> faults;

    @Option(
            names = "--ballast",
            paramLabel = "MIB",
            defaultValue = "0",
            converter = Bounded.Mebibytes.class,
            description =
                    "Extra memory that the primary holds during the fault, to simulate a large node. Default: ${DEFAULT-VALUE}.")
    int ballast;

    @Mixin
    ClientsOption choice;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        choice.check(spec);
        return output.measure((session, progress) -> {
            choice.skippedNotice().ifPresent(progress);
            // Use the production priority. All clients share the cluster, so this favours none of them.
            BenchSetup layout = redis.layout(SHARDS, 1).withHighPriority();
            return new ClientsBench(layout, rounds, ballast, choice.libraries(), progress)
                    .run(session, choice.available(), !choice.adaptersOnly, faults);
        });
    }

    /** Converts fault labels. */
    static final class FaultConverter extends EnumConverter<ClientFault> {
        FaultConverter() {
            super(ClientFault.class, "is not a fault");
        }
    }
}
