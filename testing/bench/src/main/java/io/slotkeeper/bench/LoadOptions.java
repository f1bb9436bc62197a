package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.cluster.QuickstartContender;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that all benchmarks under write load share. */
final class LoadOptions {
    /** How Slotkeeper's components are distributed over processes. */
    enum Mode {
        QUICKSTART,
        PROCESSES
    }

    @Option(
            names = "--shards",
            paramLabel = "N",
            defaultValue = "3",
            converter = Bounded.Shards.class,
            description =
                    "Number of shards in each cluster, 1 to 64. Native Redis Cluster needs 3 for a failover. Default: ${DEFAULT-VALUE}.")
    int shards;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            defaultValue = "1",
            converter = Bounded.Replicas.class,
            description = "Replicas per shard, 1 to 5. Default: ${DEFAULT-VALUE}.")
    int replicas;

    @Option(
            names = "--writers",
            paramLabel = "N",
            defaultValue = "4",
            converter = Bounded.Writers.class,
            description = "Number of writer threads. Default: ${DEFAULT-VALUE}.")
    int writers;

    @Option(
            names = "--pause",
            paramLabel = "DURATION",
            defaultValue = "1ms",
            converter = DurationConverter.class,
            description =
                    "Pause of a writer after each acknowledged write; 0ms for none." + " Default: ${DEFAULT-VALUE}.")
    Duration pause;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            defaultValue = "quickstart",
            converter = ModeConverter.class,
            description =
                    "quickstart: run all of Slotkeeper in one separate JVM; processes: run one JVM for the coordinator and one for"
                            + " each agent. Default: ${DEFAULT-VALUE}.")
    Mode mode;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    BenchSetup layout() {
        return redis.layout(shards, replicas);
    }

    LoadShape load() {
        return new LoadShape(writers, pause, shards);
    }

    SlotkeeperContender startSlotkeeper(BenchSetup layout) {
        return mode == Mode.PROCESSES ? ProcessesContender.start(layout) : QuickstartContender.start(layout);
    }

    /** Converts lower-case mode names. */
    static final class ModeConverter extends EnumConverter<Mode> {
        ModeConverter() {
            super(Mode.class, "is not a mode");
        }
    }
}
