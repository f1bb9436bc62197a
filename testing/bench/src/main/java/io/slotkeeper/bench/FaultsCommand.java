package io.slotkeeper.bench;

import io.slotkeeper.bench.faults.BenchFault;
import io.slotkeeper.bench.faults.FaultBench;
import io.slotkeeper.bench.faults.FaultBench.Contender;
import io.slotkeeper.cli.config.EnumConverter;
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
                "Measure recovery from a crash, a hang, a network cut (silence), the loss of a zone, and the loss of the leader"
                        + " together with a primary. Compares Slotkeeper with native Redis Cluster and Redis Sentinel, each with a 1 s timeout"
                        + " and with its default. Silence and zone loss need network namespaces (Linux, root). Exits with 1 if Slotkeeper does not recover.")
final class FaultsCommand implements Callable<Integer> {
    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "crash,hang,silence,zone-loss,leader-and-primary",
            converter = KindConverter.class,
            description = "Faults to inject, in this order. Default: ${DEFAULT-VALUE}.")
    List<BenchFault> kinds;

    @Option(
            names = "--variants",
            paramLabel = "NAME",
            split = ",",
            defaultValue = "slotkeeper,native-fast,native,sentinel-fast,sentinel",
            converter = VariantConverter.class,
            description =
                    "Systems to measure. The -fast variants use a 1000 ms timeout, the others their default. Default: ${DEFAULT-VALUE}.")
    List<Contender> variants;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Number of faults of each kind for Slotkeeper. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--fast-rounds",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Rounds.class,
            description = "Number of faults of each kind for the -fast variants. Default: ${DEFAULT-VALUE}.")
    int fastRounds;

    @Option(
            names = "--slow-rounds",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Rounds.class,
            description =
                    "Number of faults of each kind for the variants with default timeouts. Default: ${DEFAULT-VALUE}.")
    int slowRounds;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Shards.class,
            description = "Number of shards in each cluster, with one replica each. Default: ${DEFAULT-VALUE}.")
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

    /** Converts fault labels. */
    static final class KindConverter extends EnumConverter<BenchFault> {
        KindConverter() {
            super(BenchFault.class, "is not a fault");
        }
    }

    /** Converts lower-case variant names. */
    static final class VariantConverter extends EnumConverter<Contender> {
        VariantConverter() {
            super(Contender.class, "is not a variant");
        }
    }
}
