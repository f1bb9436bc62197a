package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.AgentSettings;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The flags for an agent's ports, and for access to its metrics. */
final class AgentEndpointOptions {
    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port for health and metrics; 0 disables it. Default: ${DEFAULT-VALUE}.")
    int httpPort;

    @Option(
            names = "--peer-lease-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port on which the shard's agents renew the primary's lease while no coordinator is"
                    + " reachable; 0 picks a free port. Default: ${DEFAULT-VALUE}.")
    int peerLeasePort;

    @Option(
            names = "--migration-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrZero.class,
            description = "Port that receives keys by MIGRATE, to finish slot migrations started by other tools;"
                    + " 0 picks a free port. Default: ${DEFAULT-VALUE}.")
    int migrationPort;

    @Option(
            names = "--api-tokens-file",
            paramLabel = "FILE",
            description = "File with the tokens that /metrics accepts; the coordinators' file works. Default: no"
                    + " authentication.")
    Path apiTokensFile;

    @Option(
            names = "--api-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) that enables TLS on the HTTP port.")
    Path apiCertFile;

    @Option(
            names = "--api-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --api-cert-file.")
    Path apiKeyFile;

    AgentSettings.Ports ports() {
        return new AgentSettings.Ports(httpPort, peerLeasePort, migrationPort);
    }

    /** Validates the files before anything starts, and returns the access settings. */
    AccessOptions access() {
        return ApiAccessOptions.checked(apiTokensFile, apiCertFile, apiKeyFile);
    }
}
