package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a server of this host, talks to it, and finds out whether it is in use. When in doubt, it is. */
public record ServerProbe(
        Machine machine, Bundle bundle, InventoryNode node, ServerLayout layout, ServerConfig config) {
    /** An RDB without keys has only a header. Each database begins with SELECTDB, its number and RESIZEDB. */
    private static final Pattern DATABASE = Pattern.compile("\\xFE.{1,2}\\xFB", Pattern.DOTALL);

    private static final int MAX_EMPTY_RDB_BYTES = 300;

    /** Finds a server. It stays in place if it is in use or has a unit of its own, and already has the inventory's address and login. */
    public static ServerProbe of(Machine machine, Bundle bundle, InventoryNode node) throws IOException {
        ServerLayout packaged =
                ServerLayout.ofPackage(machine, bundle.inventory().server(), node);
        if (Files.exists(machine.path(packaged.bootGuard()))) {
            return of(machine, bundle, node, packaged);
        }
        Optional<ServerLayout> saved = ServerLayout.saved(machine, node);
        ServerLayout known = saved.orElse(packaged);
        ServerProbe probe = of(
                machine,
                bundle,
                node,
                new ServerLayout(
                        known.unit(),
                        node.configFile().orElse(known.configFile()),
                        known.user(),
                        saved.isPresent() || node.existing()));
        if (probe.login().isPresent()) {
            ServerLayout found = ServerLayout.ofProcess(machine, probe.require("INFO"));
            if (probe.layout.inPlace()
                    || !found.unit().equals(packaged.unit())
                    || probe.usage().isPresent()) {
                return of(machine, bundle, node, found);
            }
        }
        return probe.layout.inPlace() ? probe : of(machine, bundle, node, packaged);
    }

    private static ServerProbe of(Machine machine, Bundle bundle, InventoryNode node, ServerLayout layout)
            throws IOException {
        ServerConfig config = layout.configFile().isEmpty()
                ? ServerConfig.of(machine, "")
                : ServerConfig.read(machine, layout.configFile());
        return new ServerProbe(machine, bundle, node, layout, config);
    }

    /** Returns how the server can be reached at the inventory's address with a login of the bundle, which it must require. */
    public Optional<Machine.Target> login() {
        List<Machine.Target> ports = new ArrayList<>();
        int tlsPort = node.access().tlsPort().orElse(node.port());
        // A plaintext port would not answer the handshake.
        if (tlsPort != node.port()
                || (node.access().tls() && config.value("tls-port").equals(Optional.of(Integer.toString(tlsPort))))) {
            ports.add(target(tlsPort, ServerTls.clientFiles(node, config, bundle.namespace())));
        }
        if (tlsPort != node.port() || !node.access().tls()) {
            ports.add(target(node.port(), Map.of()));
        }
        for (Machine.Target port : ports) {
            if (node.access().user().isEmpty() && accepts(port)) {
                return Optional.of(port)
                        .filter(open -> node.access().passwordFile().isEmpty());
            }
            for (String password : bundle.passwordsOf(node)) {
                RedisAccess login = new RedisAccess(node.access().user(), Optional.of(password), Optional.empty());
                Machine.Target target = new Machine.Target(port.address(), login, port.tls());
                if (accepts(target)) {
                    return Optional.of(target);
                }
            }
        }
        return Optional.empty();
    }

    private Machine.Target target(int port, Map<String, String> tls) {
        return new Machine.Target(new NodeAddress(node.host().address(), port), RedisAccess.none(), tls);
    }

    private boolean accepts(Machine.Target target) {
        try {
            return !machine.ask(target, "INFO", "server").isError();
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends a command under the name that the config file gives it. Without a {@link #login}, that file tells how to connect. */
    public ServerReply ask(String... command) throws IOException {
        String[] words = command.clone();
        words[0] = config.renamedCommands().getOrDefault(words[0], words[0]);
        String first = config.value("bind").orElse("*").split(" ", 2)[0].replaceFirst("^-", "");
        String address = first.matches("\\*|0\\.0\\.0\\.0|::\\*?|") ? "127.0.0.1" : first;
        RedisAccess own = new RedisAccess(Optional.empty(), config.value("requirepass"), Optional.empty());
        return machine.ask(
                login().orElse(new Machine.Target(new NodeAddress(address, node.port()), own, Map.of())), words);
    }

    /** Like {@link #ask}, but an error is thrown. Only its code is passed on, because its text may quote a password. */
    ServerReply require(String... command) throws IOException {
        ServerReply reply = ask(command);
        if (reply.isError()) {
            throw new IOException(node.name() + " refuses "
                    + String.join(" ", List.of(command).subList(0, Math.min(2, command.length))) + " ("
                    + reply.errorCode() + "); see the server's log");
        }
        return reply;
    }

    public boolean isRunning() throws IOException {
        return layout.inPlace() ? login().isPresent() : machine.isRunning(layout.unit());
    }

    /** Returns why the server counts as in use, as the end of a sentence about it; empty if it is unused. */
    Optional<String> usage() throws IOException {
        if (!isRunning()) {
            return dataFile().map(file -> "has data in " + file);
        }
        ServerReply info;
        try {
            info = ask("INFO");
        } catch (IOException e) {
            return Optional.of("may have data, because it does not answer (" + e.getMessage() + ")");
        }
        if (info.isError()) {
            return Optional.of("may have data, because it refuses INFO (" + info.errorCode() + ")");
        }
        if (info.infoNumber("loading") > 0 || info.text().lines().anyMatch(line -> line.matches("db[0-9]+:keys=.*"))) {
            return Optional.of("has data");
        }
        boolean parked = info.infoField("master_port").equals("0");
        if (!(parked || info.infoField("role").equals("master")) || info.infoNumber("connected_slaves") > 0) {
            return Optional.of("is a replica or has replicas");
        }
        if (info.infoNumber("cluster_enabled") > 0 && ask("CLUSTER", "INFO").infoNumber("cluster_known_nodes") != 1) {
            return Optional.of("is a member of a cluster");
        }
        // Without an AOF, the files may hold keys that the server does not have.
        return info.infoNumber("aof_enabled") > 0
                ? Optional.empty()
                : dataFile().map(file -> "has data in " + file);
    }

    /** Makes a running server without an AOF save its keys, because it may have no save points. */
    void save() throws IOException {
        if (config.isEnabled("appendonly")) {
            if (ask("INFO").infoNumber("aof_enabled") != 1) {
                throw new IOException(
                        layout.configFile() + " has `appendonly yes`, but the running server does not report an AOF,"
                                + " so it could restart without its keys. Run CONFIG SET appendonly yes, and wait for the rewrite");
            }
        } else {
            ServerReply reply = ask("SAVE");
            if (reply.isError()) {
                throw new IOException(
                        layout.unit() + " refuses SAVE (" + reply.errorCode() + "), so it was not stopped");
            }
        }
    }

    String instanceDirectory() {
        return "/var/lib/" + layout.user() + "/" + node.name();
    }

    private Optional<Path> dataFile() throws IOException {
        String name = config.value("dir").orElse(instanceDirectory());
        Path directory = machine.path(name.startsWith("/") ? name : "/" + name);
        List<Path> files = new ArrayList<>(List.of(
                directory.resolve(config.value("dbfilename").orElse("dump.rdb")),
                directory.resolve(config.value("appendfilename").orElse("appendonly.aof"))));
        Path aofDirectory = directory.resolve(config.value("appenddirname").orElse("appendonlydir"));
        if (Files.isDirectory(aofDirectory)) {
            try (Stream<Path> parts = Files.list(aofDirectory)) {
                parts.filter(part -> !part.toString().endsWith(".manifest")).forEach(files::add);
            }
        }
        for (Path file : files) {
            if (Files.exists(file) && !isEmpty(file)) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static boolean isEmpty(Path file) throws IOException {
        if (Files.size(file) > MAX_EMPTY_RDB_BYTES) {
            return false;
        }
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        return content.isEmpty()
                || ((content.startsWith("REDIS") || content.startsWith("VALKEY"))
                        && !DATABASE.matcher(content).find());
    }
}
