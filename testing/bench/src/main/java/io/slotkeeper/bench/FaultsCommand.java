package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.faults.BenchFault;
import io.slotkeeper.bench.faults.FaultBench;
import io.slotkeeper.bench.faults.FaultBench.Contender;
import io.slotkeeper.cli.config.EnumConverter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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
            converter = VariantConverter.class,
            description =
                    "Systems to measure. slotkeeper-fast uses --lease 100ms and hz 100, native-fastest a 200 ms timeout, the other -fast variants a 1000 ms timeout, and"
                            + " the rest their default. Default: slotkeeper,slotkeeper-fast,native-fastest,native-fast,native,sentinel-fast,sentinel.")
    List<Contender> variants;

    @Option(
            names = "--standalone",
            description =
                    "Run Slotkeeper on groups of servers without cluster mode, like Sentinel, and omit the native variants."
                            + " Silence then also counts the acknowledged writes that the partitioned primary loses.")
    boolean standalone;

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
            description =
                    "Number of faults of each kind for the other systems with a short timeout. Default: ${DEFAULT-VALUE}.")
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

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() {
        List<Contender> contenders = contenders();
        return output.measure((session, progress) -> {
            FaultBench.Rounds all = new FaultBench.Rounds(rounds, fastRounds, slowRounds);
            BenchSetup layout = redis.layout(shards, 1);
            return new FaultBench(standalone ? layout.withoutClusterMode() : layout, kinds, all, progress)
                    .run(session, contenders);
        });
    }

    private List<Contender> contenders() {
        List<Contender> possible = Stream.of(Contender.values())
                .filter(each -> !standalone || !each.needsClusterMode())
                .toList();
        if (variants != null && !possible.containsAll(variants)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "The native variants need cluster mode: remove them from --variants, or omit --standalone.");
        }
        return variants == null ? possible : variants;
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
