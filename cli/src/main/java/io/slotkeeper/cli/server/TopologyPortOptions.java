package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.AccessPasswords;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.PemFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** How a coordinator serves clients of Redis Cluster and of Sentinel. */
final class TopologyPortOptions {
    private static final String NO_PASSWORDS = "none";

    @Option(
            names = "--topology-port",
            paramLabel = "PORT",
            converter = PortConverter.OrOff.class,
            description =
                    "Tells clients of Redis Cluster and of Sentinel where the nodes are, in the Redis protocol; 0: none."
                            + " Without it: 26379, or none while that is taken.")
    Integer topologyPort;

    @Option(
            names = "--topology-outside-port",
            paramLabel = "PORT",
            defaultValue = "0",
            converter = PortConverter.OrOff.class,
            description =
                    "The same for clients that reach the nodes at their outside addresses (agent --outside); 0: none."
                            + " Default: ${DEFAULT-VALUE}.")
    int topologyOutsidePort;

    @Option(
            names = "--topology-passwords",
            paramLabel = "FILE|none",
            description =
                    "Holds the passwords that clients of the topology port may show, one in a line: those of the nodes. Of a"
                            + " directory every file counts. none: nobody is asked. Without it: a token of --api-tokens-file,"
                            + " if there is one.")
    String topologyPasswords;

    @Option(
            names = "--topology-cert-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the certificate that clients of the topology port are shown; for nodes with TLS.")
    Path topologyCertFile;

    @Option(
            names = "--topology-key-file",
            paramLabel = "FILE",
            description = "PEM file with the private key of that certificate, without a password.")
    Path topologyKeyFile;

    /**
     * Refuses files that cannot be meant, before anything is started.
     *
     * @param api how the other interfaces are guarded
     */
    TopologyOptions options(AccessOptions api) {
        PemFiles.checkPair("--topology-cert-file", topologyCertFile, "--topology-key-file", topologyKeyFile);
        Optional<AccessOptions.Identity> identity = Optional.ofNullable(topologyCertFile)
                .map(certificate -> new AccessOptions.Identity(certificate, topologyKeyFile));
        Optional<Path> passwords = Optional.ofNullable(topologyPasswords)
                .filter(text -> !text.equals(NO_PASSWORDS))
                .map(Path::of);
        passwords.ifPresent(TopologyPortOptions::check);
        return TopologyOptions.wanted(topologyPort)
                .withOutsidePort(topologyOutsidePort)
                .withAccess(new AccessOptions(
                        topologyPasswords == null ? api.tokens() : Optional.empty(), identity, passwords));
    }

    private static void check(Path passwords) {
        try {
            AccessPasswords.read(passwords);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, "--topology-passwords: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--topology-passwords " + passwords + " cannot be read ("
                            + e.getClass().getSimpleName()
                            + "). It must name a file that this user may read, or be none.",
                    e);
        }
    }
}
