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
                "Processor time, memory and failovers of three coordinators under the traffic of many agents, which are played."
                        + " Exit code 1 after a false failover or a missed change. Linux only; needs three file descriptors for each line and"
                        + " one for each subscriber (ulimit -n).")
final class ScaleCommand implements Callable<Integer> {

    @Spec
    CommandSpec spec;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            defaultValue = "10,100,1000",
            converter = Bounded.Nodes.class,
            description = "Sizes to measure, in shards of two nodes. Default: ${DEFAULT-VALUE}.")
    List<Integer> nodes;

    @Option(
            names = "--lines",
            paramLabel = "N",
            defaultValue = "100",
            converter = Bounded.Lines.class,
            description =
                    "Most connections of agents to each coordinator. Real agents have one each, which for 1000 of them takes this process a core. Default: ${DEFAULT-VALUE}.")
    int lines;

    @Option(
            names = "--subscribers",
            paramLabel = "N",
            defaultValue = "10000",
            converter = Bounded.Subscribers.class,
            description =
                    "WebSocket clients with which the last size is measured once more. Default: ${DEFAULT-VALUE}.")
    int subscribers;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            converter = Bounded.Seconds.class,
            description = "How long to look while nothing fails. Default: ${DEFAULT-VALUE}.")
    int seconds;

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "10",
            converter = Bounded.Rounds.class,
            description = "Primaries that die, one after the other. Default: ${DEFAULT-VALUE}.")
    int kills;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        if (nodes.stream().anyMatch(size -> size % 2 != 0)) {
            throw new ParameterException(spec.commandLine(), "--nodes takes even numbers: each shard has two.");
        }
        return output.measure((session, progress) ->
                new ScaleBench(nodes, lines, subscribers, Duration.ofSeconds(seconds), kills, progress).run(session));
    }
}
