package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.InventoryNode;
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
 * @param replacesLogin whether the changes give the server the bundle's password in place of another
 */
record ServerPlan(List<Change> changes, List<String> obstacles, Optional<String> usage, boolean replacesLogin) {
    private static final String DROP_INS = "/usr/share/slotkeeper/systemd/";

    /** @param former the passwords that the last installation gave the server */
    static ServerPlan of(ServerProbe probe, List<String> former) throws IOException {
        if (probe.layout().inPlace()) {
            return new ServerPlan(List.of(), obstaclesInPlace(probe), Optional.empty(), false);
        }
        Machine machine = probe.machine();
        ServerConfig config = probe.config();
        String unit = probe.layout().unit();
        Optional<String> usage = probe.usage();
        boolean running = probe.isRunning();
        boolean hasLogin = (running && probe.login().isPresent())
                || config.value("requirepass")
                        .filter(password ->
                                probe.bundle().passwordsOf(probe.node()).contains(password)
                                        || (!running && former.contains(password)))
                        .isPresent();
        List<String> directives = ServerDirectives.missing(probe, usage.isEmpty(), hasLogin);
        Optional<Change> bootGuard = bootGuard(probe);
        boolean reconfigure = !directives.isEmpty() || bootGuard.isPresent();

        List<Change> changes = new ArrayList<>();
        if (reconfigure && running) {
            changes.add(
                    usage.isPresent()
                            ? new Change("save the keys of " + unit + ", unless it has an AOF", List.of(), probe::save)
                            : new Change(
                                    "check that " + unit + " is still unused", List.of(), () -> requireUnused(probe)));
            changes.add(Change.systemctl(machine, "stop", unit));
        }
        if (config.text().isEmpty()) {
            changes.add(dataDirectory(probe));
        }
        new HostFile(
                        probe.layout().configFile(),
                        ServerDirectives.append(config, directives),
                        probe.layout().user(),
                        "rw-r-----",
                        true)
                .change(machine)
                .ifPresent(changes::add);
        bootGuard.ifPresent(changes::add);
        if (!machine.property(unit, "UnitFileState").equals("enabled")) {
            changes.add(Change.systemctl(machine, "enable", unit));
        }
        if (reconfigure || !running) {
            changes.add(Change.daemonReload(machine));
            changes.add(Change.systemctl(machine, "start", unit));
        }
        return new ServerPlan(changes, obstacles(probe, hasLogin, usage), usage.filter(why -> reconfigure), !hasLogin);
    }

    private static void requireUnused(ServerProbe probe) throws IOException {
        Optional<String> usage = probe.usage();
        if (usage.isPresent()) {
            throw new IOException(probe.layout().unit() + " " + usage.get() + " now");
        }
    }

    private static List<String> obstaclesInPlace(ServerProbe probe) throws IOException {
        InventoryNode node = probe.node();
        if (probe.login().isEmpty()) {
            return List.of("The existing server " + node.host().endpoint(node.activePort())
                    + " does not answer, or has another login than the"
                    + " bundle. Start it, or correct user, password-file, tls and config in the inventory."
                    + " To change its password, use `slotkeeper rotate password`.");
        }
        if (node.group().isEmpty() != (probe.require("INFO").infoNumber("cluster_enabled") > 0)) {
            return List.of(node.name() + " runs " + (node.group().isEmpty() ? "without" : "in")
                    + " cluster mode, unlike in the inventory. Correct the inventory.");
        }
        return List.of();
    }

    private static List<String> obstacles(ServerProbe probe, boolean hasLogin, Optional<String> usage) {
        Machine machine = probe.machine();
        InventoryNode node = probe.node();
        ServerConfig config = probe.config();
        List<String> obstacles = new ArrayList<>();
        String file = probe.layout().configFile();
        if (config.text().isEmpty() && !node.isInstance()) {
            return List.of(file + " is missing or empty. Restore it from the server's package.");
        }
        if (Files.isSymbolicLink(machine.path(file))) {
            obstacles.add(file + " is a symbolic link. Replace it with a file, which may include the other one.");
        }
        String port = config.value("port").orElse(Integer.toString(InventoryNode.DEFAULT_PORT));
        boolean onlyTls = port.equals("0") && node.access().tls();
        if (!config.text().isEmpty() && !onlyTls && !port.equals(Integer.toString(node.port()))) {
            obstacles.add(
                    file + " has port " + port + ", but the inventory has " + node.port() + ". Correct one of them.");
        }
        if (node.group().isPresent() && config.isEnabled("cluster-enabled")) {
            obstacles.add(file
                    + " enables cluster mode, but the inventory puts this server into a group. Correct one of them.");
        }
        if (node.group().isEmpty() && !config.isEnabled("cluster-enabled") && usage.isPresent()) {
            obstacles.add(probe.layout().unit() + " " + usage.get() + ", so it cannot become a node of a new cluster."
                    + " Use another port, and copy its keys with `slotkeeper import`.");
        }
        if (config.definesDefaultUser() && !hasLogin) {
            obstacles.add(file
                    + " has `aclfile` or `user default`, which would override the Redis password. Remove that line,"
                    + " or write the server's password to the directory \"secrets\" and repeat `slotkeeper setup`.");
        }
        return obstacles;
    }

    private static Change dataDirectory(ServerProbe probe) {
        Machine machine = probe.machine();
        String name = probe.instanceDirectory();
        return new Change("create the directory " + name, List.of(), () -> {
            Path directory = machine.path(name);
            if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
            }
            machine.setOwner(directory, probe.layout().user());
        });
    }

    /** An existing file is kept, because it may be a copy that the user has edited. {@code doctor} checks its effect. */
    private static Optional<Change> bootGuard(ServerProbe probe) {
        Machine machine = probe.machine();
        String name = probe.layout().bootGuard();
        String target =
                DROP_INS + probe.layout().user() + "-server" + (probe.node().isInstance() ? "@" : "") + ".conf";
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
