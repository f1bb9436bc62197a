package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.AccessPasswords;
import io.slotkeeper.cli.config.FlagFiles;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for the topology port, on which a coordinator serves Redis Cluster and Sentinel clients. */
final class TopologyPortOptions {
    private static final String NO_PASSWORDS = "none";

    @Option(
            names = "--topology-port",
            paramLabel = "PORT",
            converter = PortConverter.OrZero.class,
            description = "Port for topology discovery by Redis Cluster and Sentinel clients; 0 disables it."
                    + " Default: 26379, if free.")
    Integer topologyPort;

    @Option(
            names = "--topology-outside-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Topology port that returns the nodes' --outside addresses; 0 disables it."
                    + " Default: ${DEFAULT-VALUE}.")
    int topologyOutsidePort;

    @Option(
            names = "--topology-passwords",
            paramLabel = "FILE|none",
            description = "File or directory with the Redis passwords that the topology port accepts, one per"
                    + " line; none disables AUTH. Default: the tokens of --api-tokens-file, if set.")
    String topologyPasswords;

    @Option(
            names = "--topology-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) of the topology port, for clusters that use TLS.")
    Path topologyCertFile;

    @Option(
            names = "--topology-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --topology-cert-file.")
    Path topologyKeyFile;

    @Option(
            names = "--topology-plaintext",
            fallbackValue = "true",
            description =
                    "Uses --topology-cert-file only on --topology-outside-port, so that clients with and without TLS are served.")
    boolean topologyPlaintext;

    /**
     * Validates the files before anything starts, and returns the topology port settings.
     *
     * @param api the access settings of the other APIs, whose tokens apply if no passwords are configured
     */
    TopologyOptions options(AccessOptions api) {
        Optional<AccessOptions.Identity> identity =
                FlagFiles.identity("--topology-cert-file", topologyCertFile, "--topology-key-file", topologyKeyFile);
        Optional<Path> passwords = Optional.ofNullable(topologyPasswords)
                .filter(text -> !text.equals(NO_PASSWORDS))
                .map(Path::of);
        FlagFiles.check("--topology-passwords", passwords.orElse(null), AccessPasswords::read);
        AccessOptions access = new AccessOptions(
                topologyPasswords == null ? api.tokens() : Optional.empty(), identity, passwords, false);
        TopologyOptions open = TopologyOptions.forPort(topologyPort);
        return new TopologyOptions(
                open.port(), topologyOutsidePort, open.optional(), access, topologyPlaintext, Optional.empty());
    }
}
