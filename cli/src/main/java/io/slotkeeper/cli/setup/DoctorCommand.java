package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.setup.doctor.CheckResult;
import io.slotkeeper.cli.setup.doctor.Doctor;
import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.host.LocalMachine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slotkeeper doctor}. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description =
                "Checks this host before or after `slotkeeper install`: ports, network, boot guard, rights, clocks and commands.")
public final class DoctorCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Parameters(
            paramLabel = "BUNDLE",
            arity = "0..1",
            description = "This host's bundle, or - for standard input. Default: all installed ones.")
    Path file;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "0s",
            converter = DurationConverter.class,
            description =
                    "How long to repeat failed checks. Before the installation, it also listens on this host's ports, so run it"
                            + " on all hosts at once to test both directions. Default: ${DEFAULT-VALUE}.")
    Duration wait;

    @Override
    public Integer call() {
        try {
            examine(file == null ? InstallPlan.installedBundles(new LocalMachine()) : List.of(Bundle.read(file)));
            return 0;
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot inspect this host (" + e + ").", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for the checks to pass.", e);
        }
    }

    private void examine(List<Bundle> bundles) throws IOException, InterruptedException {
        if (bundles.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "No bundle is installed on this host. Name its bundle from `slotkeeper setup`.");
        }
        Terminal terminal = Terminal.of(spec);
        boolean failed = false;
        for (Bundle bundle : bundles) {
            if (bundles.size() > 1) {
                terminal.line("The installation in " + bundle.namespace().file("") + ":");
            }
            List<CheckResult> findings = new Doctor(new LocalMachine(), bundle).examine(wait);
            findings.forEach(finding -> finding.print(terminal));
            failed |= CheckResult.anyFailed(findings);
        }
        if (failed) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The checks marked FAIL have failed on "
                            + bundles.getFirst().host().name() + ".");
        }
    }
}
