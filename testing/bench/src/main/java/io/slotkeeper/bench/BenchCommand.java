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
                "Benchmark Slotkeeper against native Redis Cluster on this machine. Each benchmark starts its own clusters"
                        + " on free ports and cleans up afterwards.",
        subcommands = {
            FailoverBenchCommand.class,
            SwitchoverBenchCommand.class,
            SlotsBenchCommand.class,
            FootprintCommand.class,
            FleetCommand.class,
            SimulateCommand.class,
            CompareCommand.class,
            FaultsCommand.class,
            SoakCommand.class,
            RebalanceBenchCommand.class,
            BackupBenchCommand.class,
            ImportBenchCommand.class,
            StreamBenchCommand.class,
            ClientsCommand.class,
            RequestsCommand.class,
            ConfirmedBenchCommand.class,
            CommandsBenchCommand.class,
            ScaleCommand.class
        })
final class BenchCommand implements Runnable {
    @Spec
    CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Name a benchmark: " + String.join(", ", spec.subcommands().keySet()) + ".");
    }
}
