package io.slotkeeper.cli.setup;

import io.slotkeeper.cli.command.SentinelLoginOptions;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.cli.setup.host.LocalMachine;
import io.slotkeeper.cli.setup.host.ServerConfig;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryDraft;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.InventoryReader;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.Addresses;
import io.slotkeeper.procedures.sentinel.SentinelLogins;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            "Run it again after a change: it keeps the CA, the tokens and the passwords."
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

    @Parameters(
            paramLabel = "INVENTORY",
            defaultValue = "production.yaml",
            description = "YAML file with the hosts, and the groups or the cluster. Default: ${DEFAULT-VALUE}.")
    Path file;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory for the secrets and the bundles. Default: the inventory's path without its extension.")
    Path dir;

    @Option(
            names = "--from-sentinel",
            paramLabel = "HOST:PORT",
            description = "First writes the inventory from the groups of this Sentinel, or adds them to it.")
    String sentinel;

    @Option(
            names = "--from-cluster",
            paramLabel = "HOST:PORT",
            description = "First writes the inventory from the cluster of this node.")
    String cluster;

    @Option(
            names = "--sentinel-config",
            paramLabel = "FILE",
            description =
                    "Copy of a sentinel.conf, for the logins of the Sentinel and of each group. A Sentinel does not reveal them.")
    Path sentinelConfig;

    @Mixin
    SentinelLoginOptions logins;

    @Override
    public Integer call() {
        SetupDirectory output = dir == null ? SetupDirectory.of(file) : new SetupDirectory(dir);
        Terminal terminal = Terminal.of(spec);
        try {
            if (sentinel != null || cluster != null) {
                draft(output);
                terminal.line("Wrote " + file
                        + ". Add zones to it if the hosts have any, and then repeat `slotkeeper setup`.");
            }
            Inventory inventory = InventoryReader.read(file.toString(), TextFiles.read("inventory", file));
            output.update(inventory, Instant.now(), terminal::line);
            Host first = inventory.hosts().get(0);
            terminal.line("\nInstall each bundle on its host, and then check the result:");
            terminal.line("  ssh root@" + first.address() + " slotkeeper install - < " + output.bundleOf(first));
            terminal.line("  slotkeeper status --config " + output.clientSettings());
            if (inventory.nodes().stream().anyMatch(InventoryNode::existing)) {
                terminal.line("Move any Sentinel clients to the topology port, and take the existing servers over:");
                terminal.line("  slotkeeper adopt --all " + output.root());
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "Cannot set up " + output.root() + " (" + e + ").", e);
        }
        return 0;
    }

    private void draft(SetupDirectory output) throws IOException {
        if (sentinel != null && cluster != null) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--from-sentinel and --from-cluster cannot be combined. Use one of them.");
        }
        NodeAddress address = Addresses.parse(sentinel == null ? cluster : sentinel)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, "--from-sentinel and --from-cluster need HOST:PORT, such as 10.0.0.1:26379."));
        InventoryDraft draft = new InventoryDraft(file, output.secrets());
        SentinelLogins given = logins.logins();
        if (sentinel == null) {
            draft.addCluster(address, given.servers());
        } else {
            ServerConfig config = ServerConfig.of(
                    new LocalMachine(),
                    sentinelConfig == null ? "" : TextFiles.read("Sentinel config", sentinelConfig));
            RedisAccess own = given.sentinels().login();
            RedisAccess login =
                    new RedisAccess(own.user(), own.password().or(() -> config.value("requirepass")), Optional.empty());
            draft.addSentinel(
                    address,
                    new SentinelLogins(new NodeAccess(login, given.sentinels().tls(), false), given.servers()),
                    groupLogins(config));
        }
        draft.save();
    }

    private static Map<String, RedisAccess> groupLogins(ServerConfig config) {
        Map<String, String> users = groupValues(config, "auth-user");
        Map<String, RedisAccess> logins = new HashMap<>();
        groupValues(config, "auth-pass")
                .forEach((group, password) -> logins.put(
                        group,
                        new RedisAccess(
                                Optional.ofNullable(users.get(group)), Optional.of(password), Optional.empty())));
        return logins;
    }

    /** Returns the values of the lines {@code sentinel SETTING GROUP VALUE}, by group. */
    private static Map<String, String> groupValues(ServerConfig config, String setting) {
        return config.directives().stream()
                .filter(words -> words.size() == 4
                        && words.get(0).equals("sentinel")
                        && words.get(1).equalsIgnoreCase(setting))
                .collect(Collectors.toMap(words -> words.get(2), words -> words.get(3), (first, last) -> last));
    }
}
