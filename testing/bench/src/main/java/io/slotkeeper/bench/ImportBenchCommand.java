package io.slotkeeper.bench;

import io.slotkeeper.bench.transfer.ImportBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench import}. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "How fast a single server that is written to is taken over, and for how long nobody takes writes, beside a loop of SCAN and MIGRATE COPY. Every key and every acknowledged write is compared. Exit code 1 when one is missing or differs.")
final class ImportBenchCommand implements Callable<Integer> {
    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            converter = Bounded.Keys.class,
            description = "Keys, of all types, 32 bytes to 64 KiB. Default: ${DEFAULT-VALUE}.")
    int keys;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description = "Shards of the cluster. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--without-native",
            fallbackValue = "true",
            description = "Measures Slotkeeper only; there is no ratio then.")
    boolean withoutNative;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) ->
                new ImportBench(redis.layout(shards, 1), keys, !withoutNative, progress).run(session));
    }
}
