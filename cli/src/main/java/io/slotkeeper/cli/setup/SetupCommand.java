package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryReader;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.cli.setup.inventory.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slotkeeper setup}. */
@Command(
        name = "setup",
        mixinStandardHelpOptions = true,
        description = {
            "Creates the certificates, the tokens and a bundle per host from an inventory.",
            "Run it again after a change: it keeps the CA, the tokens and the Redis password."
        },
        footer = {
            "%nAn inventory:",
            "  hosts:",
            "    db1: {address: 10.0.0.1, zone: a}",
            "    db2: {address: 10.0.0.2, zone: b}",
            "    db3: {address: 10.0.0.3, zone: c}",
            "  coordinators: [db1, db2, db3]",
            "  groups:",
            "    mymaster: {hosts: [db1, db2, db3]}",
            "For a cluster, replace groups with:",
            "  cluster: {shards: 3, replicas: 1, hosts: [db1, db2, db3], ports: [6379, 6380]}"
        })
public final class SetupCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Parameters(paramLabel = "INVENTORY", description = "YAML file with the hosts, and the groups or the cluster.")
    Path file;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory for the secrets and the bundles. Default: the inventory's path without its extension.")
    Path dir;

    @Override
    public Integer call() {
        Inventory inventory = InventoryReader.read(file.toString(), TextFiles.read("inventory", file));
        SetupDirectory output = new SetupDirectory(dir == null ? defaultDirectory() : dir);
        Terminal terminal = Terminal.of(spec);
        try {
            output.update(inventory, Instant.now(), terminal::line);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot write to " + output.root() + " (" + e + ").", e);
        }
        Host first = inventory.hosts().get(0);
        terminal.line("\nInstall each bundle on its host, and then check the result:");
        terminal.line("  ssh root@" + first.address() + " slotkeeper install - < " + output.bundleOf(first));
        terminal.line("  slotkeeper status --config " + output.clientSettings());
        return 0;
    }

    private Path defaultDirectory() {
        String name = file.getFileName().toString();
        if (name.lastIndexOf('.') < 1) {
            throw new CommandFailure(
                    ExitCode.USAGE, "The name " + file + " has no extension, so choose a directory with --dir.");
        }
        return file.resolveSibling(name.substring(0, name.lastIndexOf('.')));
    }
}
