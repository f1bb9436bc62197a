package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.node.TextNode;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Node;
import io.slotkeeper.cli.setup.inventory.Port;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders the settings of a host's coordinator and agents. */
record HostSettings(Bundle bundle) {
    static final String ETC = "/etc/slotkeeper/";
    static final String HEADER = "# `slotkeeper install` replaces this file. Change the inventory instead.\n";

    String coordinatorYaml() {
        Map<String, String> settings = common();
        settings.put("id", bundle.host().name());
        settings.put("peers", coordinators(host -> host.name() + "=" + host.address() + ":" + Port.RAFT));
        settings.put("data-dir", "/var/lib/slotkeeper/coordinator");
        settings.put("api-tokens-file", ETC + "tokens");
        settings.put("topology-passwords", ETC + "topology-passwords");
        settings.putAll(certificate(bundle.host().coordinatorCertificate()));
        settings.putAll(bundle.inventory().coordinatorSettings());
        return yaml(settings);
    }

    /** Returns the settings that all agents of the host share. */
    String agentYaml() {
        Map<String, String> settings = common();
        if (!bundle.host().zone().isEmpty()) {
            settings.put("zone", bundle.host().zone());
        }
        settings.put("redis-password-file", ETC + Bundle.PASSWORD);
        settings.put("api-tokens-file", ETC + "agent-tokens");
        settings.putAll(bundle.inventory().agentSettings());
        return yaml(settings);
    }

    /** Returns one agent's own settings, as environment variables. */
    Map<String, String> agentEnvironment(Node node, ServerConfig server) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("name", node.name());
        settings.put("redis", node.host().address() + ":" + node.port());
        node.group()
                .ifPresentOrElse(
                        group -> settings.put("group", group),
                        () -> settings.put("migration-port", Integer.toString(node.migrationPort())));
        settings.put("cluster-port", Integer.toString(node.membershipPort()));
        settings.put("peer-lease-port", Integer.toString(node.peerLeasePort()));
        settings.put("http-port", Integer.toString(node.httpPort()));
        settings.putAll(certificate(node.name()));
        String renamed = server.renamedCommands().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
        if (!renamed.isEmpty()) {
            settings.put("rename-command", renamed);
        }
        Map<String, String> variables = new LinkedHashMap<>();
        settings.forEach((key, value) ->
                variables.put("SLOTKEEPER_" + key.replace('-', '_').toUpperCase(Locale.ROOT), value));
        return variables;
    }

    /** An instance's unit passes the node's name, so {@code NODE} is only for the default unit. */
    Map<String, String> drainEnvironment() {
        Map<String, String> variables = new LinkedHashMap<>();
        bundle.nodes().stream().filter(node -> !node.isInstance()).forEach(node -> variables.put("NODE", node.name()));
        variables.put(
                "SLOTKEEPER_COORDINATOR",
                bundle.inventory().coordinatorUrls().stream().map(URI::toString).collect(Collectors.joining(",")));
        variables.put("SLOTKEEPER_API_CA_FILE", ETC + Bundle.CA);
        variables.put("SLOTKEEPER_API_TOKEN_FILE", ETC + Bundle.DRAIN_TOKEN);
        return variables;
    }

    String agentTokens() {
        return "read " + bundle.secret(Bundle.READ_TOKEN) + " name=read\n";
    }

    String coordinatorTokens() {
        return "admin " + bundle.secret(Bundle.ADMIN_TOKEN) + " name=admin\n"
                + (bundle.inventory().drain() ? "admin " + bundle.secret(Bundle.DRAIN_TOKEN) + " name=drain\n" : "")
                + agentTokens();
    }

    /** Returns a file that both systemd and a shell can read. */
    static String environmentFile(Map<String, String> variables) {
        return lines(variables, "=", value -> value.matches("[\\w./:,=-]+") ? value : "'" + value + "'");
    }

    private Map<String, String> common() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("host", bundle.host().address());
        settings.put("seeds", coordinators(host -> host.address() + ":" + Port.MEMBERSHIP));
        settings.put("cluster-ca-file", ETC + Bundle.CA);
        return settings;
    }

    private static Map<String, String> certificate(String name) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String use : new String[] {"cluster", "api"}) {
            settings.put(use + "-cert-file", ETC + name + ".crt");
            settings.put(use + "-key-file", ETC + name + ".key");
        }
        return settings;
    }

    private String coordinators(Function<Host, String> format) {
        return bundle.inventory().coordinators().stream().map(format).sorted().collect(Collectors.joining(","));
    }

    private static String yaml(Map<String, String> settings) {
        return lines(settings, ": ", value -> new TextNode(value).toString());
    }

    private static String lines(Map<String, String> settings, String separator, Function<String, String> quote) {
        return settings.entrySet().stream()
                .map(entry -> entry.getKey() + separator + quote.apply(entry.getValue()) + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }
}
