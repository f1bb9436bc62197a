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
                "Measure how fast a standalone server under write load is imported, and how long writes are unavailable, compared with a loop of SCAN and MIGRATE COPY. Every key and every acknowledged write is checked. Exits with 1 if one is missing or differs.")
final class ImportBenchCommand implements Callable<Integer> {
    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "1000000",
            converter = Bounded.Keys.class,
            description = "Number of keys, of all types and from 32 bytes to 64 KiB. Default: ${DEFAULT-VALUE}.")
    int keys;

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description = "Number of shards. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--without-native",
            fallbackValue = "true",
            description = "Measure only Slotkeeper, and print no ratio.")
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
