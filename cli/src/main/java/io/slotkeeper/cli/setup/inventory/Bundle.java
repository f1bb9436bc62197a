package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All that one host needs, as one JSON file: the inventory, and only the secrets of that host.
 *
 * @param secrets the contents of the files that {@link #secretNames} lists
 */
public record Bundle(Inventory inventory, Host host, Map<String, String> secrets) {
    public static final String CA = "ca.crt";
    public static final String PASSWORD = "redis-password";
    public static final String ADMIN_TOKEN = "admin-token";
    public static final String DRAIN_TOKEN = "drain-token";
    public static final String READ_TOKEN = "read-token";

    private static final String FORMAT_KEY = "slotkeeperBundle";
    private static final int FORMAT = 1;

    static List<String> secretNames(Inventory inventory, Host host) {
        List<String> names = new ArrayList<>(List.of(CA, PASSWORD, READ_TOKEN));
        if (inventory.drain()) {
            names.add(DRAIN_TOKEN);
        }
        if (inventory.hasCoordinator(host)) {
            names.addAll(List.of(
                    ADMIN_TOKEN, host.coordinatorCertificate() + ".crt", host.coordinatorCertificate() + ".key"));
        }
        inventory.nodesOn(host).forEach(node -> names.addAll(List.of(node.name() + ".crt", node.name() + ".key")));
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
        if (json.path(FORMAT_KEY).asInt() != FORMAT) {
            throw invalid(file);
        }
        Inventory inventory =
                InventoryReader.read(file.toString(), json.path("inventory").asText());
        Host host = inventory.hosts().stream()
                .filter(each -> each.name().equals(json.path("host").asText()))
                .findFirst()
                .orElseThrow(() -> invalid(file));
        Map<String, String> secrets = new TreeMap<>();
        secretNames(inventory, host)
                .forEach(name ->
                        secrets.put(name, json.path("secrets").path(name).asText()));
        if (secrets.containsValue("")) {
            throw invalid(file);
        }
        return new Bundle(inventory, host, secrets);
    }

    private static CommandFailure invalid(Path file) {
        return new CommandFailure(
                ExitCode.USAGE,
                (file.toString().equals("-") ? "Standard input" : file.toString())
                        + " is not a complete bundle. Use this host's file from the directory \"bundles\" of `slotkeeper setup`.");
    }

    public List<Node> nodes() {
        return inventory.nodesOn(host);
    }

    public boolean hasCoordinator() {
        return inventory.hasCoordinator(host);
    }

    public String secret(String name) {
        return secrets.get(name);
    }

    public String toJson() {
        ObjectNode json = new ObjectMapper().createObjectNode();
        json.put(FORMAT_KEY, FORMAT).put("host", host.name()).put("inventory", inventory.text());
        ObjectNode files = json.putObject("secrets");
        new TreeMap<>(secrets).forEach(files::put);
        return json.toPrettyString() + "\n";
    }

    @Override
    public String toString() {
        return "Bundle[" + host.name() + "]";
    }
}
