package io.slotkeeper.bench;

import io.slotkeeper.bench.faults.BenchFault;
import io.slotkeeper.bench.faults.FaultBench;
import io.slotkeeper.bench.faults.FaultBench.Contender;
import io.slotkeeper.cli.config.ConstantConverter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench faults}. */
@Command(
        name = "faults",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Crash, hang, silence, loss of a zone, loss of leader and primary: Slotkeeper beside native Redis Cluster"
                        + " and Redis Sentinel, each at one second and at its default. Silence and zones need network namespaces"
                        + " (Linux, root). Exit code 1 when Slotkeeper did not recover.")
final class FaultsCommand implements Callable<Integer> {
    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "crash,hang,silence,zone-loss,leader-and-primary",
            converter = KindConverter.class,
            description = "Which, and in which order. Default: ${DEFAULT-VALUE}.")
    List<BenchFault> kinds;

    @Option(
            names = "--variants",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "slotkeeper,native-fast,native,sentinel-fast,sentinel",
            converter = VariantConverter.class,
            description = "Who takes part; fast: set to 1000 ms, else with its default. Default: ${DEFAULT-VALUE}.")
    List<Contender> variants;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Faults of each kind for Slotkeeper. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--fast-rounds",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Rounds.class,
            description = "For the others at 1000 ms. Default: ${DEFAULT-VALUE}.")
    int fastRounds;

    @Option(
            names = "--slow-rounds",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Rounds.class,
            description = "For the others at their defaults. Default: ${DEFAULT-VALUE}.")
    int slowRounds;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Shards.class,
            description = "Shards of every cluster, with one replica each. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) -> {
            FaultBench.Rounds all = new FaultBench.Rounds(rounds, fastRounds, slowRounds);
            return new FaultBench(redis.layout(shards, 1), kinds, all, progress).run(session, variants);
        });
    }

    /** Labels of faults. */
    static final class KindConverter extends ConstantConverter<BenchFault> {
        KindConverter() {
            super(BenchFault.class, "is not a fault");
        }
    }

    /** Names of contenders in lower case. */
    static final class VariantConverter extends ConstantConverter<Contender> {
        VariantConverter() {
            super(Contender.class, "does not take part");
        }
    }
}
