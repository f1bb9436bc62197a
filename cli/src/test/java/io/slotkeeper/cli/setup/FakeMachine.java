package io.slotkeeper.cli.setup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.setup.host.LocalMachine;
import io.slotkeeper.cli.setup.host.Machine;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The host db1 in a directory, just after Debian has installed and started its server. */
final class FakeMachine implements Machine {
    static final String DEBIAN_CONFIG = "bind 127.0.0.1 -::1\nport 6379\ndir /var/lib/SERVER\nappendonly no\n";

    final Set<String> running = new HashSet<>();
    final Set<Integer> foreignPorts = new HashSet<>();
    /** The commands that have changed something. */
    final List<String> actions = new ArrayList<>();

    /** The commands that have changed a running server. */
    final List<String> serverCommands = new ArrayList<>();

    /** The Raft addresses by ID; empty while no coordinator answers. */
    final Map<String, String> members = new TreeMap<>();

    /** The passwords of the server at the host's address; empty while it listens only on the loopback address. */
    final Set<String> passwords = new HashSet<>();

    boolean redHat;
    String info = "role:master\r\n";
    String failingAction = "";

    private final Path root;
    private final String server;
    private final Set<String> enabled = new HashSet<>();
    private final Map<Object, String> owners = new HashMap<>();

    FakeMachine(Path root, String server) throws IOException {
        this.root = root;
        this.server = server;
        write("/etc/" + server + "/" + server + ".conf", DEBIAN_CONFIG.replace("SERVER", server));
        write("/usr/share/slotkeeper/systemd/" + server + "-server.conf", "");
        write("/usr/share/slotkeeper/systemd/" + server + "-server@.conf", "");
        Files.createDirectories(path("/run/systemd/system"));
        Files.createDirectories(path("/var/lib/" + server));
        running.add(server + "-server.service");
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(path(file).getParent());
        Files.writeString(path(file), text, StandardCharsets.ISO_8859_1);
    }

    String read(String file) throws IOException {
        return Files.readString(path(file));
    }

    @Override
    public Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    @Override
    public boolean isRoot() {
        return true;
    }

    @Override
    public String ownerOf(Path file) throws IOException {
        return owners.getOrDefault(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), "root");
    }

    @Override
    public void setOwner(Path file, String user) throws IOException {
        owners.put(Files.readAttributes(file, BasicFileAttributes.class).fileKey(), user);
    }

    @Override
    public boolean hasAddress(String address) {
        return address.equals("192.0.2.1");
    }

    @Override
    public boolean isListening(String address, int port) {
        return foreignPorts.contains(port)
                || Stream.of(Namespace.DEFAULT, new Namespace("orders", 100))
                        .anyMatch(namespace -> isListening(namespace, port));
    }

    private boolean isListening(Namespace namespace, int port) {
        boolean hostAgent = running.contains(namespace.hostAgentUnit());
        String node = Map.of(8081, "db1-6379", 14380, "db1-6380", 15000, "db1-7000", 15001, "db1-7001")
                .get(port);
        return (port == namespace.port(8080) && running.contains(namespace.coordinatorUnit()))
                || (port == namespace.port(5710) && hostAgent)
                || running.contains("slotkeeper-agent@" + node + ".service")
                || (hostAgent && Files.exists(path(namespace.serverDirectory() + "/" + node + ".yaml")));
    }

    @Override
    public String property(String unit, String name) {
        return switch (name) {
            case "MainPID" -> running.contains(unit) ? "42" : "0";
            case "UnitFileState" -> enabled.contains(unit) ? "enabled" : "disabled";
            case "LoadState" ->
                unit.startsWith(server + (redHat ? ".service" : "-server")) || unit.startsWith("slotkeeper")
                        ? "loaded"
                        : "not-found";
            default -> throw new AssertionError(name);
        };
    }

    @Override
    public String run(String... command) throws IOException {
        String action = String.join(" ", List.of(command).subList(1, command.length));
        if (action.equals(failingAction)) {
            throw new IOException("it has failed");
        }
        actions.add(action);
        switch (command[1]) {
            case "enable" -> enabled.add(command[2]);
            case "disable" -> enabled.remove(command[2]);
            case "stop" -> running.remove(command[2]);
            case "start", "restart" -> running.add(command[2]);
            default -> {}
        }
        return "";
    }

    /** Lets a server run in a unit, with a password, at the host's address. */
    void runServer(String unit, String config, String password) throws IOException {
        write("/proc/42/cgroup", "0::/system.slice/" + unit + "\n");
        setOwner(path("/proc/42"), server);
        write(config, "requirepass " + password + "\n");
        passwords.add(password);
        info = "process_id:42\r\nconfig_file:" + config + "\r\nrole:master\r\ndb0:keys=1,expires=0\r\n";
    }

    @Override
    public ServerReply ask(Target target, String... command) throws IOException {
        if (hasAddress(target.address().host())
                && target.login().password().filter(passwords::contains).isEmpty()) {
            throw new IOException("refused");
        }
        if (command[0].equals("SAVE")) {
            actions.add("SAVE");
        } else if (command.length > 1 && command[1].matches("SET|SETUSER|REWRITE")) {
            serverCommands.add(String.join(" ", command));
        }
        String reply = command[0].equals("INFO") ? info : "OK";
        return ServerReply.scalar(reply.startsWith("NOAUTH") ? '-' : '$', reply.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public JsonNode request(
            List<URI> coordinators, String authorities, String token, String method, String path, String body)
            throws IOException {
        if (members.isEmpty()) {
            throw new IOException("refused");
        }
        if (!method.equals("GET")) {
            actions.add(method + " " + path);
        }
        return Json.parse(Json.write(Map.of(
                "coordinators",
                members.entrySet().stream()
                        .map(member -> Map.of("id", member.getKey(), "address", member.getValue()))
                        .toList())));
    }

    /** Runs the real check, with the paths of this directory. */
    @Override
    public Optional<String> checkSettings(String command, String file, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.replaceAll((name, value) -> value.replace("/etc/", root + "/etc/"));
        try {
            write("/checked.yaml", inRoot(read(file).replaceFirst("servers: .*", "servers: " + copyOfServers(file))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new LocalMachine().checkSettings(command, path("/checked.yaml").toString(), variables);
    }

    /** Returns a copy of the directory of servers beside a configuration file, whose paths lead into this machine. */
    private Path copyOfServers(String file) throws IOException {
        Path copy = Files.createTempDirectory(root, "servers");
        Path servers = path(file).resolveSibling("servers");
        try (Stream<Path> files = Files.exists(servers) ? Files.list(servers) : Stream.empty()) {
            for (Path each : files.toList()) {
                Files.writeString(copy.resolve(each.getFileName()), inRoot(Files.readString(each)));
            }
        }
        return copy;
    }

    private String inRoot(String text) {
        return text.replace("/etc/", root + "/etc/").replace("/var/", root + "/var/");
    }
}
