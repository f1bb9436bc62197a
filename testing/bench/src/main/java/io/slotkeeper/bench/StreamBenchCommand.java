package io.slotkeeper.bench;

import io.slotkeeper.bench.stream.StreamBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench stream}. */
@Command(
        name = "stream",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure how fast a slot map change reaches many WebSocket subscribers. Exits with 1 if a subscriber misses a"
                        + " change or receives one twice. Two processes each need one file descriptor per subscriber (ulimit -n).")
final class StreamBenchCommand implements Callable<Integer> {
    private static final int SHARDS = 3;
    private static final int REPLICAS = 1;

    @Option(
            names = "--subscribers",
            paramLabel = "N",
            defaultValue = "10000",
            converter = Bounded.Subscribers.class,
            description = "Number of WebSocket clients. Default: ${DEFAULT-VALUE}.")
    int subscribers;

    @Option(
            names = "--changes",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Rounds.class,
            description = "Number of switchovers; each one changes the map. Default: ${DEFAULT-VALUE}.")
    int changes;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) ->
                new StreamBench(redis.layout(SHARDS, REPLICAS), subscribers, changes, progress).run(session));
    }
}
