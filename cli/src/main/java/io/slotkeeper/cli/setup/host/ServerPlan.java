package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The changes to one server. A running server is stopped before its files change, so an interrupted installation never leaves one
 * running with outdated settings.
 *
 * <p>Directives are compared by value and only ever appended, so the user's own lines stay, and a file that CONFIG REWRITE has rearranged
 * needs no change.
 */
final class ServerPlan {
    private static final String DROP_INS = "/usr/share/slotkeeper/systemd/";
    private static final String COMMENT = "# Added by `slotkeeper install`.";
    private static final String VECTOR_SETS = "vset-force-single-threaded-execution";

    final List<Change> changes = new ArrayList<>();

    /** What no flag overrides, as sentences with their remedies. */
    final List<String> obstacles = new ArrayList<>();

    /** Why the changes need the user's consent; empty if the server is unused or does not change. */
    Optional<String> consent = Optional.empty();

    /** Whether the server has a password of this installation, which is then changed without a restart. If not, the changes replace its login. */
    boolean hasLogin = true;

    private final ServerProbe probe;
    private final Machine machine;
    private final InventoryNode node;
    private final ServerConfig config;

    /** The directives that the config file lacks. */
    private final List<String> directives = new ArrayList<>();

    /** @param former the passwords that the last installation gave the server */
    ServerPlan(ServerProbe probe, List<String> former) throws IOException {
        this.probe = probe;
        this.machine = probe.machine();
        this.node = probe.node();
        this.config = probe.config();
        if (probe.layout().inPlace()) {
            obstacles.addAll(obstaclesInPlace());
        } else {
            plan(former);
        }
    }

    private void plan(List<String> former) throws IOException {
        String unit = probe.layout().unit();
        Optional<String> usage = probe.usage();
        boolean running = probe.isRunning();
        hasLogin = (running && probe.login().isPresent())
                || config.value("requirepass")
                        .filter(password -> probe.bundle().passwordsOf(node).contains(password)
                                || (!running && former.contains(password)))
                        .isPresent();
        findMissingDirectives(usage.isEmpty());
        Optional<Change> bootGuard = bootGuard();
        boolean reconfigure = !directives.isEmpty() || bootGuard.isPresent();

        if (reconfigure && running) {
            changes.add(
                    usage.isPresent()
                            ? new Change("save the keys of " + unit + ", unless it has an AOF", List.of(), probe::save)
                            : new Change("check that " + unit + " is still unused", List.of(), this::requireUnused));
            changes.add(Change.systemctl(machine, "stop", unit));
        }
        if (config.text().isEmpty()) {
            changes.add(dataDirectory());
        }
        String added = directives.isEmpty()
                ? ""
                : (config.text().isEmpty() ? "" : "\n") + COMMENT + "\n" + String.join("\n", directives) + "\n";
        new HostFile(
                        probe.layout().configFile(),
                        config.text() + added,
                        probe.layout().user(),
                        "rw-r-----",
                        true)
                .change(machine)
                .ifPresent(changes::add);
        bootGuard.ifPresent(changes::add);
        if (!machine.isEnabled(unit)) {
            changes.add(Change.systemctl(machine, "enable", unit));
        }
        if (reconfigure || !running) {
            changes.add(Change.daemonReload(machine));
            changes.add(Change.systemctl(machine, "start", unit));
        }
        obstacles.addAll(obstacles(usage));
        consent = usage.filter(_ -> reconfigure);
    }

    private void requireUnused() throws IOException {
        Optional<String> usage = probe.usage();
        if (usage.isPresent()) {
            throw new IOException(probe.layout().unit() + " " + usage.get() + " now");
        }
    }

    private List<String> obstaclesInPlace() throws IOException {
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

    private List<String> obstacles(Optional<String> usage) {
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

    private Change dataDirectory() {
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
    private Optional<Change> bootGuard() {
        String name = probe.layout().bootGuard();
        String target = DROP_INS + probe.layout().user() + "-server" + (node.isInstance() ? "@" : "") + ".conf";
        Path link = machine.path(name);
        return Files.exists(link)
                ? Optional.empty()
                : Optional.of(new Change("add the boot guard: link " + name + " to " + target, List.of(), () -> {
                    HostFile.createDirectory(link.getParent());
                    Files.deleteIfExists(link);
                    Files.createSymbolicLink(link, machine.path(target));
                }));
    }

    /** @param unused whether the server has no data */
    private void findMissingDirectives(boolean unused) throws IOException {
        if (config.text().isEmpty()) {
            addNewInstance();
        }
        addAddress();
        if (node.group().isEmpty()) {
            require("cluster-enabled", "yes");
            require("cluster-replica-no-failover", "yes");
            require("cluster-allow-replica-migration", "no");
            require("cluster-require-full-coverage", "no");
        }
        // A server that starts with a new `appendonly yes` ignores its RDB. Later runs leave the setting to the user.
        if (unused && !config.text().contains(COMMENT)) {
            require("appendonly", "yes");
        }
        if (knows(machine.path("/usr/bin/" + probe.layout().user() + "-server"), VECTOR_SETS)) {
            require(VECTOR_SETS, "yes");
        }
        if (!hasLogin) {
            addLogin(probe.bundle().passwordsOf(node).get(0));
        }
        if (!hasLogin || node.access().tlsPort().isEmpty() || !probe.isRunning()) {
            ServerTls.missing(node, config, probe.bundle().namespace()).forEach(this::require);
        }
    }

    private void addNewInstance() {
        String name = probe.layout().user();
        require("port", Integer.toString(node.port()));
        require("dir", probe.instanceDirectory());
        require("pidfile", "/run/" + name + "-" + node.name() + "/" + name + "-server.pid");
        require("logfile", "/var/log/" + name + "/" + name + "-server-" + node.name() + ".log");
    }

    private void addLogin(String password) {
        require("requirepass", password);
        require("masterauth", password);
        node.access().user().ifPresent(user -> {
            directives.add("user " + user + " on #" + TextFiles.digest(password) + " ~* &* +@all");
            require("masteruser", user);
        });
    }

    private void addAddress() {
        String address = node.host().address();
        // Without the directive, an existing server listens on all addresses.
        String bind = config.value("bind").orElse(config.text().isEmpty() ? "127.0.0.1" : "* -::*");
        Set<String> sufficient = address.contains(":") ? Set.of(address, "::*", "::") : Set.of(address, "*", "0.0.0.0");
        if (List.of(bind.split(" ")).stream().noneMatch(each -> sufficient.contains(each.replaceFirst("^-", "")))) {
            directives.add("bind " + address + " " + bind);
        }
    }

    private void require(String name, String value) {
        if (config.value(name).filter(value::equals).isEmpty()) {
            directives.add(name + " "
                    + (value.matches("[\\w./-]+") ? value : '"' + value.replaceAll("[\"\\\\]", "\\\\$0") + '"'));
        }
    }

    /** A server refuses to start with a directive that it does not know, and its version does not tell which modules it has built in. */
    private static boolean knows(Path program, String directive) throws IOException {
        return Files.exists(program)
                && Files.readString(program, StandardCharsets.ISO_8859_1).contains(directive);
    }
}
