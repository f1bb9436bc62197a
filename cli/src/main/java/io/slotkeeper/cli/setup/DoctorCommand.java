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
        List<Bundle> bundles;
        try {
            bundles = file == null ? InstallPlan.installedBundles(new LocalMachine()) : List.of(Bundle.read(file));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot inspect this host (" + e + ").", e);
        }
        if (bundles.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE, "No bundle is installed on this host. Name its bundle from `slotkeeper setup`.");
        }
        boolean failed = false;
        for (Bundle bundle : bundles) {
            if (bundles.size() > 1) {
                Terminal.of(spec)
                        .line("The installation in " + bundle.namespace().file("") + ":");
            }
            failed |= CheckResult.anyFailed(examine(bundle));
        }
        if (failed) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The checks marked FAIL have failed on "
                            + bundles.getFirst().host().name() + ".");
        }
        return 0;
    }

    private List<CheckResult> examine(Bundle bundle) {
        List<CheckResult> findings;
        try {
            findings = new Doctor(new LocalMachine(), bundle).examine(wait);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot inspect this host (" + e + ").", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for the checks to pass.", e);
        }
        findings.forEach(finding -> finding.print(Terminal.of(spec)));
        return findings;
    }
}
