package io.slotkeeper.bench;

import io.slotkeeper.bench.commands.CommandsBench;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper bench commands}. */
@Command(
        name = "commands",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measure everyday commands through REST and the CLI: with few tiny keys, with ten times as many, and with"
                        + " a few huge ones. Exits with 1 if a command fails.")
final class CommandsBenchCommand implements Callable<Integer> {
    @Option(
            names = "--keys",
            paramLabel = "N",
            defaultValue = "3000000",
            converter = Bounded.Keys.class,
            description = "Number of keys in the large input. Default: ${DEFAULT-VALUE}.")
    int keys;

    @Mixin
    RedisServerOption redis;

    @Mixin
    OutputOption output;

    @Override
    public Integer call() {
        Optional<Path> launcher = Optional.ofNullable(System.getProperty("slotkeeper.bench.launcher"))
                .map(Path::of);
        return output.measure(
                (session, progress) -> new CommandsBench(redis.layout(2, 1), keys, launcher, progress).run(session));
    }
}
