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
                "How soon many WebSocket subscribers have a change of the slot map. Exit code 1 when one of them missed a"
                        + " change or had one twice. Two processes need a file descriptor for each subscriber (ulimit -n).")
final class StreamBenchCommand implements Callable<Integer> {
    private static final int SHARDS = 3;
    private static final int REPLICAS = 1;

    @Option(
            names = "--subscribers",
            paramLabel = "N",
            defaultValue = "10000",
            converter = Bounded.Subscribers.class,
            description = "WebSocket clients. Default: ${DEFAULT-VALUE}.")
    int subscribers;

    @Option(
            names = "--changes",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Rounds.class,
            description = "Switchovers, each a change. Default: ${DEFAULT-VALUE}.")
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
