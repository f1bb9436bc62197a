package io.slotkeeper.bench;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code slotkeeper bench}. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description =
                "Measurements on this machine, native Redis Cluster and Slotkeeper side by side. Each starts clusters of its"
                        + " own on free ports and leaves nothing behind.",
        subcommands = {
            FailoverBenchCommand.class,
            SwitchoverBenchCommand.class,
            SlotsBenchCommand.class,
            FootprintCommand.class,
            SimulateCommand.class,
            CompareCommand.class,
            FaultsCommand.class,
            SoakCommand.class,
            RebalanceBenchCommand.class,
            BackupBenchCommand.class,
            ImportBenchCommand.class,
            StreamBenchCommand.class,
            ClientsCommand.class,
            ScaleCommand.class
        })
final class BenchCommand implements Runnable {
    @Spec
    CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Name a measurement: " + String.join(", ", spec.subcommands().keySet()) + ".");
    }
}
