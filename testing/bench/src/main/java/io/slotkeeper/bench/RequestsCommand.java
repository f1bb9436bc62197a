package io.slotkeeper.bench;

import io.slotkeeper.bench.requests.RequestsBench;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench requests}. */
@Command(
        name = "requests",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Count the requests that fail or are delayed when a primary crashes: with the Jedis adapters, and with Jedis on"
                        + " Redis Cluster and Sentinel. Exits with 1 if a request through an adapter fails.")
final class RequestsCommand implements Callable<Integer> {
    private static final int PER_SECOND = 500;
    private static final Duration SLOW = Duration.ofMillis(100);

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            converter = Bounded.Rounds.class,
            description = "Number of crashes in each system. Default: ${DEFAULT-VALUE}.")
    int rounds;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        return output.measure((session, progress) ->
                new RequestsBench(redis.layout(1, 1).binary(), rounds, PER_SECOND, SLOW, progress).run(session));
    }
}
