package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.Rotation;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slotkeeper rotate}. */
@Command(
        name = "rotate",
        mixinStandardHelpOptions = true,
        description = {
            "Replaces secrets of `slotkeeper setup` on all hosts, without a restart or a failed request.",
            "The old password, tokens or CA stay valid until you repeat it with --finish. It can be repeated after an interruption."
        })
public final class RotateCommand implements Callable<Integer> {
    /** Agents and coordinators check their files every 2 s. */
    private static final Duration RELOAD = Duration.ofSeconds(3);

    @Spec
    CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "password|tokens|certificates|ca",
            converter = KindConverter.class,
            description = "What to replace.")
    Kind kind;

    @Parameters(
            index = "1",
            paramLabel = "DIR",
            defaultValue = "production",
            description = "Directory of `slotkeeper setup`, or its inventory. Default: ${DEFAULT-VALUE}.")
    Path path;

    @Option(
            names = "--finish",
            fallbackValue = "true",
            description = "Revokes the old secrets, once all clients have the new ones.")
    boolean finish;

    @Option(
            names = "--only",
            paramLabel = "FILE",
            description = "Replaces only this password or token, such as jobs-password or alice-token. Default: all.")
    String only;

    @Option(
            names = "--ssh",
            paramLabel = "COMMAND",
            defaultValue = "ssh root@{address}",
            description =
                    "Command that runs its further arguments as root on a host, with {address} or {host}. Default: ${DEFAULT-VALUE}.")
    String ssh;

    enum Kind {
        PASSWORD,
        TOKENS,
        CERTIFICATES,
        CA
    }

    static final class KindConverter extends EnumConverter<Kind> {
        KindConverter() {
            super(Kind.class, "is not a kind of secret");
        }
    }

    @Override
    public Integer call() {
        SetupDirectory directory = SetupDirectory.of(path);
        Inventory inventory = directory.inventory();
        List<String> names = names(inventory);
        Rotation rotation = new Rotation(directory.secrets(), step -> installAll(directory, inventory, step));
        try {
            if (kind == Kind.CERTIFICATES) {
                rotation.renewCertificates(inventory);
            } else if (kind == Kind.CA && finish) {
                rotation.finishAuthority();
            } else if (kind == Kind.CA) {
                rotation.beginAuthority();
            } else if (finish) {
                rotation.finish(names);
            } else {
                rotation.begin(names);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The rotation has stopped: " + e.getMessage() + "\nCorrect the cause, and repeat this command.",
                    e);
        }
        Terminal.of(spec)
                .line(
                        finish || kind == Kind.CERTIFICATES
                                ? "The rotation is complete."
                                : "Give the clients " + String.join(", ", names) + " from "
                                        + directory.secrets().directory()
                                        + ", and then repeat this command with --finish.");
        return 0;
    }

    private List<String> names(Inventory inventory) {
        List<String> all = switch (kind) {
            case PASSWORD -> inventory.passwordFiles();
            case TOKENS ->
                inventory.tokens().stream().map(Inventory.Token::file).toList();
            case CERTIFICATES, CA -> List.of(Bundle.CA);
        };
        if (all.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "The servers of this inventory have no password.");
        }
        if (only != null && !all.contains(only)) {
            throw new CommandFailure(ExitCode.USAGE, "--only must be one of: " + String.join(", ", all) + ".");
        }
        return only == null ? all : List.of(only);
    }

    private void installAll(SetupDirectory directory, Inventory inventory, String step) throws IOException {
        Terminal.of(spec).line(step + " on " + inventory.hosts().size() + " hosts.");
        directory.update(inventory, Instant.now(), line -> {});
        try {
            for (Host host : inventory.hosts()) {
                List<String> command = new ArrayList<>(List.of(ssh.replace("{address}", host.address())
                        .replace("{host}", host.name())
                        .strip()
                        .split("\\s+")));
                command.addAll(List.of("slotkeeper", "install", "-"));
                Process process = new ProcessBuilder(command)
                        .redirectInput(directory.bundleOf(host).toFile())
                        .redirectErrorStream(true)
                        .start();
                String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                if (process.waitFor() != 0) {
                    throw new IOException("`" + String.join(" ", command) + "` failed:\n" + output.strip());
                }
            }
            Thread.sleep(RELOAD.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted. Repeat this command.", e);
        }
    }
}
