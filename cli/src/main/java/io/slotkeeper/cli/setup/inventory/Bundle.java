package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that one host needs, as one JSON file: the inventory, and only the secrets of that host.
 *
 * @param secrets the contents of the files that {@link #secretNames} lists, and the other value of each that is being rotated
 * @param revisions identifies this state of the inventory and the secrets, and all that it descends from, oldest first
 * @param formerCoordinators the IDs of the coordinators that the inventory once had
 */
public record Bundle(
        Inventory inventory,
        Host host,
        Map<String, String> secrets,
        List<String> revisions,
        List<String> formerCoordinators) {
    public static final String CA = "ca.crt";
    public static final String PASSWORD = "redis-password";
    public static final String ADMIN_TOKEN = "admin-token";
    public static final String DRAIN_TOKEN = "drain-token";
    public static final String READ_TOKEN = "read-token";

    /** The suffix of a password or token that is valid too during a rotation. */
    static final String OVERLAP = ".overlap";

    private static final String FORMAT_KEY = "slotkeeperBundle";

    /** Format 1 has no revisions, no former coordinators and no certificate for a host agent. */
    private static final int FORMAT = 2;

    static Set<String> secretNames(Inventory inventory, Host host, boolean hostAgents) {
        Set<String> names = new LinkedHashSet<>(List.of(CA, READ_TOKEN));
        if (inventory.drain()) {
            names.add(DRAIN_TOKEN);
        }
        if (inventory.hasCoordinator(host)) {
            inventory.tokens().forEach(token -> names.add(token.file()));
            names.addAll(inventory.topologyPasswordFiles());
            names.addAll(List.of(host.coordinatorCertificate() + ".crt", host.coordinatorCertificate() + ".key"));
        }
        if (hostAgents && !inventory.nodesOn(host).isEmpty()) {
            names.addAll(List.of(host.agentCertificate() + ".crt", host.agentCertificate() + ".key"));
        }
        for (InventoryNode node : inventory.nodesOn(host)) {
            node.access().passwordFile().ifPresent(names::add);
            names.addAll(List.of(node.name() + ".crt", node.name() + ".key"));
        }
        return names;
    }

    /** Reads a bundle from a file, or from standard input for {@code -}. No error message quotes the content. */
    public static Bundle read(Path file) {
        JsonNode json;
        try {
            json = new ObjectMapper().readTree(TextFiles.read("bundle", file));
        } catch (JsonProcessingException e) {
            // The parser's message may contain a secret, so it is not passed on.
            throw invalid(file);
        }
        if (json.path(FORMAT_KEY).asInt() > FORMAT) {
            throw new CommandFailure(
                    ExitCode.USAGE, file + " comes from a newer release. Upgrade Slotkeeper on this host.");
        }
        if (json.path(FORMAT_KEY).asInt() < 1) {
            throw invalid(file);
        }
        Inventory inventory =
                InventoryReader.read(file.toString(), json.path("inventory").asText());
        Host host = inventory.hosts().stream()
                .filter(each -> each.name().equals(json.path("host").asText()))
                .findFirst()
                .orElseThrow(() -> invalid(file));
        Map<String, String> secrets = new TreeMap<>();
        json.path("secrets")
                .properties()
                .forEach(entry -> secrets.put(entry.getKey(), entry.getValue().asText()));
        Bundle bundle = new Bundle(
                inventory, host, secrets, texts(json.path("revisions")), texts(json.path("formerCoordinators")));
        if (secrets.containsValue("")
                || !secrets.keySet().containsAll(secretNames(inventory, host, bundle.hasHostAgents()))) {
            throw invalid(file);
        }
        return bundle;
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static CommandFailure invalid(Path file) {
        return new CommandFailure(
                ExitCode.USAGE,
                (file.toString().equals("-") ? "Standard input" : file.toString())
                        + " is not a complete bundle. Use this host's file from the directory \"bundles\" of `slotkeeper setup`.");
    }

    public List<InventoryNode> nodes() {
        return inventory.nodesOn(host);
    }

    public Namespace namespace() {
        return inventory.namespace();
    }

    /** Returns whether the hosts run host agents. A bundle of format 1 gives each server a sidecar. */
    public boolean hasHostAgents() {
        return !revisions.isEmpty();
    }

    public boolean hasCoordinator() {
        return inventory.hasCoordinator(host);
    }

    public String secret(String name) {
        return secrets.get(name);
    }

    /** Returns the valid values of a password or token: the current one, and during a rotation the other one. */
    public List<String> accepted(String name) {
        return Stream.of(name, name + OVERLAP)
                .map(secrets::get)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the valid passwords of a server, the current one first. */
    public List<String> passwordsOf(InventoryNode node) {
        return node.access().passwordFile().map(this::accepted).orElse(List.of());
    }

    /** Returns whether this bundle is the other one, or was made from a later state of the same directory. */
    public boolean descendsFrom(Bundle other) {
        return revisions.containsAll(other.revisions);
    }

    public String toJson() {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put(FORMAT_KEY, FORMAT).put("host", host.name()).put("inventory", inventory.text());
        revisions.forEach(json.putArray("revisions")::add);
        formerCoordinators.forEach(json.putArray("formerCoordinators")::add);
        ObjectNode files = json.putObject("secrets");
        new TreeMap<>(secrets).forEach(files::put);
        return json.toPrettyString() + "\n";
    }

    @Override
    public String toString() {
        return "Bundle[" + host.name() + "]";
    }

    /** Returns the REST URLs of the coordinators of this host's site. */
    public List<URI> siteUrls() {
        return inventory.urlsOf(inventory.coordinatorsBeside(host));
    }
}
