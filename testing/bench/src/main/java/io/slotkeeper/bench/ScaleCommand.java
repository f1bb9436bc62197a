package io.slotkeeper.bench;

import io.slotkeeper.bench.scale.ScaleBench;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench scale}. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure the CPU use, memory and failover time of three coordinators under the traffic of many simulated agents."
                        + " Exits with 1 after a false failover or a missed change. Linux only. Needs three file descriptors for each connection"
                        + " (--lines) and one for each subscriber (ulimit -n).")
final class ScaleCommand implements Callable<Integer> {

    @Spec
    CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,100,1000",
            converter = Bounded.Nodes.class,
            description = "Cluster sizes to measure, with two nodes per shard. Default: ${DEFAULT-VALUE}.")
    List<Integer> nodes;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Connections.class,
            description =
                    "Maximum number of agent connections to each coordinator. Real agents have one each, but 1000 connections cost this process a whole core. Default: ${DEFAULT-VALUE}.")
    int connections;

    @Option(
            names = "--subscribers",
            paramLabel = "N",
            defaultValue = "10000",
            converter = Bounded.Subscribers.class,
            description =
                    "Number of WebSocket clients for an additional run of the last size. Default: ${DEFAULT-VALUE}.")
    int subscribers;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = Bounded.Seconds.class,
            description = "Duration of the measurement without failures. Default: ${DEFAULT-VALUE}.")
    int seconds;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "10",
            converter = Bounded.Rounds.class,
            description = "Number of primaries to kill, one at a time. Default: ${DEFAULT-VALUE}.")
    int kills;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        if (nodes.stream().anyMatch(size -> size % 2 != 0)) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes takes even numbers, because each shard has two nodes.");
        }
        return output.measure((session, progress) -> new ScaleBench(
                        nodes, connections, subscribers, Duration.ofSeconds(seconds), kills, progress)
                .run(session));
    }
}
