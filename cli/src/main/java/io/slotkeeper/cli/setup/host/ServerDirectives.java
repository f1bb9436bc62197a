package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the directives that a server's config file lacks. They are compared by value and only ever appended, so the user's own lines
 * stay, and a file that CONFIG REWRITE has rearranged needs no change.
 */
final class ServerDirectives {
    private static final String COMMENT = "# Added by `slotkeeper install`.";
    private static final String VECTOR_SETS = "vset-force-single-threaded-execution";

    private final ServerProbe server;
    private final InventoryNode node;
    private final ServerConfig config;
    private final List<String> missing = new ArrayList<>();

    private ServerDirectives(ServerProbe server) {
        this.server = server;
        this.node = server.node();
        this.config = server.config();
    }

    /**
     * @param unused whether the server has no data
     * @param hasLogin whether the server has a password of this installation, which is then changed without a restart
     */
    static List<String> missing(ServerProbe server, boolean unused, boolean hasLogin) throws IOException {
        ServerDirectives directives = new ServerDirectives(server);
        InventoryNode node = server.node();
        ServerConfig config = server.config();
        if (config.text().isEmpty()) {
            directives.addNewInstance();
        }
        directives.addAddress();
        if (node.group().isEmpty()) {
            directives.require("cluster-enabled", "yes");
            directives.require("cluster-replica-no-failover", "yes");
            directives.require("cluster-allow-replica-migration", "no");
            directives.require("cluster-require-full-coverage", "no");
        }
        // A server that starts with a new `appendonly yes` ignores its RDB. Later runs leave the setting to the user.
        if (unused && !config.text().contains(COMMENT)) {
            directives.require("appendonly", "yes");
        }
        if (knows(server.machine().path("/usr/bin/" + server.layout().user() + "-server"), VECTOR_SETS)) {
            directives.require(VECTOR_SETS, "yes");
        }
        if (!hasLogin) {
            directives.addLogin(server.bundle().passwordsOf(node).get(0));
        }
        if (!hasLogin || node.access().tlsPort().isEmpty() || !server.isRunning()) {
            ServerTls.missing(node, config, server.bundle().namespace()).forEach(directives::require);
        }
        return directives.missing;
    }

    /** Returns the text of the config file with these directives. */
    static String append(ServerConfig config, List<String> directives) {
        String text = config.text();
        return directives.isEmpty()
                ? text
                : text + (text.isEmpty() ? "" : "\n") + COMMENT + "\n" + String.join("\n", directives) + "\n";
    }

    private void addNewInstance() {
        String name = server.layout().user();
        require("port", Integer.toString(node.port()));
        require("dir", server.instanceDirectory());
        require("pidfile", "/run/" + name + "-" + node.name() + "/" + name + "-server.pid");
        require("logfile", "/var/log/" + name + "/" + name + "-server-" + node.name() + ".log");
    }

    private void addLogin(String password) {
        require("requirepass", password);
        require("masterauth", password);
        node.access().user().ifPresent(user -> {
            missing.add("user " + user + " on #" + TextFiles.digest(password) + " ~* &* +@all");
            require("masteruser", user);
        });
    }

    private void addAddress() {
        String address = node.host().address();
        // Without the directive, an existing server listens on all addresses.
        String bind = config.value("bind").orElse(config.text().isEmpty() ? "127.0.0.1" : "* -::*");
        Set<String> sufficient = address.contains(":") ? Set.of(address, "::*", "::") : Set.of(address, "*", "0.0.0.0");
        if (List.of(bind.split(" ")).stream().noneMatch(each -> sufficient.contains(each.replaceFirst("^-", "")))) {
            missing.add("bind " + address + " " + bind);
        }
    }

    private void require(String name, String value) {
        if (config.value(name).filter(value::equals).isEmpty()) {
            missing.add(name + " "
                    + (value.matches("[\\w./-]+") ? value : '"' + value.replaceAll("[\"\\\\]", "\\\\$0") + '"'));
        }
    }

    /** A server refuses to start with a directive that it does not know, and its version does not tell which modules it has built in. */
    private static boolean knows(Path program, String directive) throws IOException {
        return Files.exists(program)
                && Files.readString(program, StandardCharsets.ISO_8859_1).contains(directive);
    }
}
