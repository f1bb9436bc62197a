package io.slotkeeper.bench;

import io.slotkeeper.bench.clients.ClientFault;
import io.slotkeeper.bench.clients.ClientsBench;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.cli.config.ConstantConverter;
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
                "What applications notice of a switchover, a crash, a hang, slots that move and the loss of a node: Jedis, Lettuce"
                        + " and the Vert.x Redis client as they are, and with the adapters that follow the slot map; also Redisson,"
                        + " ioredis and node-redis where they are installed. All at once."
                        + " Exit code 1 when one with an adapter got an error.")
final class ClientsCommand implements Callable<Integer> {
    private static final int SHARDS = 3;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Faults of each kind. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "none,switchover,crash,hang,rebalance,loss",
            converter = FaultConverter.class,
            description = "Which; none shows what the machine itself does to clients. Default: ${DEFAULT-VALUE}.")
    List<ClientFault> faults;

    @Option(
            names = "--ballast",
            paramLabel = "MIB",
            defaultValue = "0",
            converter = Bounded.Mebibytes.class,
            description =
                    "Memory that the primary holds when it is hit, as a large one would. Default: ${DEFAULT-VALUE}.")
    int ballast;

    @Mixin
    ClientChoice choice;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        choice.check(spec);
        return output.measure((session, progress) -> {
            choice.leftOut().ifPresent(progress);
            // As users run it. All clients have the same cluster, so none gains by that.
            BenchSetup layout = redis.layout(SHARDS, 1).withPrecedence();
            return new ClientsBench(layout, rounds, ballast, choice.libraries(), progress)
                    .run(session, choice.present(), !choice.adaptersOnly, faults);
        });
    }

    /** Labels of faults. */
    static final class FaultConverter extends ConstantConverter<ClientFault> {
        FaultConverter() {
            super(ClientFault.class, "is not a fault");
        }
    }
}
