package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The TLS directives of a server. One without a certificate of its own gets that of its agent. */
final class ServerTls {
    static final String CA = "tls-ca-cert-file";
    static final String CERTIFICATE = "tls-cert-file";
    static final String KEY = "tls-key-file";

    private ServerTls() {}

    /** Returns the files with which a client on the server's host connects. */
    static Map<String, String> clientFiles(InventoryNode node, ServerConfig config, Namespace namespace) {
        if (config.value(CERTIFICATE).filter(name -> !name.isEmpty()).isEmpty()) {
            return ownFiles(node, namespace);
        }
        Path directory = Path.of(config.value("dir").orElse("/"));
        Function<String, String> file = name -> directory
                .resolve(config.value(name.replace("tls-", "tls-client-"))
                        .or(() -> config.value(name))
                        .orElse(namespace.caFile()))
                .toString();
        return Map.of(CA, file.apply(CA), CERTIFICATE, file.apply(CERTIFICATE), KEY, file.apply(KEY));
    }

    /** Returns the directives that the config file lacks, in an order in which a running server accepts them. */
    static Map<String, String> missing(InventoryNode node, ServerConfig config, Namespace namespace) {
        Map<String, String> directives = new LinkedHashMap<>();
        if (!node.access().tls() && node.access().tlsPort().isEmpty()) {
            return directives;
        }
        if (config.value(CERTIFICATE).filter(name -> !name.isEmpty()).isEmpty()) {
            directives.putAll(new TreeMap<>(ownFiles(node, namespace)));
            // The password protects the server. Its clients have no certificates of this CA.
            directives.put("tls-auth-clients", "optional");
        }
        directives.put("tls-port", Integer.toString(node.access().tlsPort().orElse(node.port())));
        if (node.access().tls()) {
            directives.put("tls-replication", "yes");
            if (node.group().isEmpty()) {
                directives.put("tls-cluster", "yes");
            }
            directives.put("port", "0");
        }
        directives.entrySet().removeIf(entry -> config.value(entry.getKey()).equals(Optional.of(entry.getValue())));
        return directives;
    }

    private static Map<String, String> ownFiles(InventoryNode node, Namespace namespace) {
        String base = namespace.file(node.name());
        return Map.of(CA, namespace.caFile(), CERTIFICATE, base + ".crt", KEY, base + ".key");
    }
}
