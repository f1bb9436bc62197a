package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The changes to one server. A running server is stopped before its files change, so an interrupted installation never leaves one
 * running with outdated settings.
 *
 * @param obstacles what no flag overrides, as sentences with their remedies
 * @param usage why the changes need the user's consent; empty if the server is unused or does not change
 */
record ServerPlan(List<Change> changes, List<String> obstacles, Optional<String> usage) {
    private static final String DROP_INS = "/usr/share/slotkeeper/systemd/";

    static ServerPlan of(Machine machine, Node node, ServerConfig config, String password) throws IOException {
        ServerProbe probe = new ServerProbe(machine, node, config);
        Optional<String> usage = probe.usage();
        List<String> directives = ServerDirectives.missing(machine, node, config, password, usage.isEmpty());
        Optional<Change> bootGuard = bootGuard(machine, node);
        boolean reconfigure = !directives.isEmpty() || bootGuard.isPresent();
        boolean running = machine.isRunning(node.serverUnit());

        List<Change> changes = new ArrayList<>();
        if (reconfigure && running) {
            changes.add(
                    usage.isPresent()
                            ? new Change(
                                    "save the keys of " + node.serverUnit() + ", unless it has an AOF",
                                    List.of(),
                                    probe::save)
                            : new Change(
                                    "check that " + node.serverUnit() + " is still unused",
                                    List.of(),
                                    () -> requireUnused(probe)));
            changes.add(Change.systemctl(machine, "stop", node.serverUnit()));
        }
        if (config.text().isEmpty()) {
            changes.add(dataDirectory(machine, node));
        }
        new HostFile(node.configFile(), ServerDirectives.append(config, directives), node.server(), "rw-r-----", true)
                .change(machine)
                .ifPresent(changes::add);
        bootGuard.ifPresent(changes::add);
        if (!machine.property(node.serverUnit(), "UnitFileState").equals("enabled")) {
            changes.add(Change.systemctl(machine, "enable", node.serverUnit()));
        }
        if (reconfigure || !running) {
            changes.add(Change.daemonReload(machine));
            changes.add(Change.systemctl(machine, "start", node.serverUnit()));
        }
        return new ServerPlan(
                changes, obstacles(machine, node, config, password, usage), usage.filter(why -> reconfigure));
    }

    private static void requireUnused(ServerProbe probe) throws IOException {
        Optional<String> usage = probe.usage();
        if (usage.isPresent()) {
            throw new IOException(probe.node().serverUnit() + " " + usage.get() + " now");
        }
    }

    private static List<String> obstacles(
            Machine machine, Node node, ServerConfig config, String password, Optional<String> usage) {
        List<String> obstacles = new ArrayList<>();
        String file = node.configFile();
        if (config.text().isEmpty() && !node.isInstance()) {
            return List.of(file + " is missing or empty. Restore it from the server's package.");
        }
        if (Files.isSymbolicLink(machine.path(file))) {
            obstacles.add(file + " is a symbolic link. Replace it with a file, which may include the other one.");
        }
        String port = config.value("port").orElse(Integer.toString(Node.DEFAULT_PORT));
        if (!config.text().isEmpty() && !port.equals(Integer.toString(node.port()))) {
            obstacles.add(
                    file + " has port " + port + ", but the inventory has " + node.port() + ". Correct one of them.");
        }
        if (node.group().isPresent() && config.isEnabled("cluster-enabled")) {
            obstacles.add(file
                    + " enables cluster mode, but the inventory puts this server into a group. Correct one of them.");
        }
        if (node.group().isEmpty() && !config.isEnabled("cluster-enabled") && usage.isPresent()) {
            obstacles.add(node.serverUnit() + " " + usage.get() + ", so it cannot become a node of a new cluster."
                    + " Use another port, and copy its keys with `slotkeeper import`.");
        }
        if (config.definesDefaultUser()
                && config.value("requirepass").filter(password::equals).isEmpty()) {
            obstacles.add(file
                    + " has `aclfile` or `user default`, which would override the Redis password. Remove that line,"
                    + " or give the user the bundle's password and set `requirepass` to it.");
        }
        return obstacles;
    }

    private static Change dataDirectory(Machine machine, Node node) {
        String name = ServerDirectives.instanceDirectory(node);
        return new Change("create the directory " + name, List.of(), () -> {
            Path directory = machine.path(name);
            if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
            }
            machine.setOwner(directory, node.server());
        });
    }

    /** An existing file is kept, because it may be a copy that the user has edited. {@code doctor} checks its effect. */
    private static Optional<Change> bootGuard(Machine machine, Node node) {
        String name = "/etc/systemd/system/" + node.serverUnit() + ".d/slotkeeper.conf";
        String target = DROP_INS + node.unitFile() + ".conf";
        Path link = machine.path(name);
        return Files.exists(link)
                ? Optional.empty()
                : Optional.of(new Change("add the boot guard: link " + name + " to " + target, List.of(), () -> {
                    HostFile.createDirectory(link.getParent());
                    Files.deleteIfExists(link);
                    Files.createSymbolicLink(link, machine.path(target));
                }));
    }
}
