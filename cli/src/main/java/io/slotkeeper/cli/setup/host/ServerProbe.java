package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Node;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out whether a server of this host is in use. When in doubt, it is. */
public record ServerProbe(Machine machine, Node node, ServerConfig config) {
    /** An RDB without keys has only a header. Each database begins with SELECTDB, its number and RESIZEDB. */
    private static final Pattern DATABASE = Pattern.compile("\\xFE.{1,2}\\xFB", Pattern.DOTALL);

    private static final int MAX_EMPTY_RDB_BYTES = 300;

    /** Sends a command with the password and the command names of the config file. */
    public ServerReply ask(String... command) throws IOException {
        String[] words = command.clone();
        words[0] = config.renamedCommands().getOrDefault(words[0], words[0]);
        String first = config.value("bind").orElse("*").split(" ", 2)[0].replaceFirst("^-", "");
        String address = first.matches("\\*|0\\.0\\.0\\.0|::\\*?|") ? "127.0.0.1" : first;
        return machine.ask(address, node.port(), config.value("requirepass"), words);
    }

    /** Returns why the server counts as in use, as the end of a sentence about it; empty if it is unused. */
    Optional<String> usage() throws IOException {
        if (!machine.isRunning(node.serverUnit())) {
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
                        node.configFile() + " has `appendonly yes`, but the running server does not report an AOF,"
                                + " so it could restart without its keys. Run CONFIG SET appendonly yes, and wait for the rewrite");
            }
        } else {
            ServerReply reply = ask("SAVE");
            if (reply.isError()) {
                throw new IOException(
                        node.serverUnit() + " refuses SAVE (" + reply.errorCode() + "), so it was not stopped");
            }
        }
    }

    private Optional<Path> dataFile() throws IOException {
        String name = config.value("dir").orElse(ServerDirectives.instanceDirectory(node));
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
