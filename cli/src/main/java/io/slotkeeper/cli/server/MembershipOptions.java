package io.slotkeeper.cli.server;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.cli.process.JoinSettings;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** How a coordinator or agent joins the cluster. */
final class MembershipOptions {
    @Option(
            names = "--host",
            paramLabel = "HOST",
            defaultValue = "127.0.0.1",
            description = "Address to bind to and to be reached at. Default: ${DEFAULT-VALUE}.")
    String host;

    @Option(
            names = "--seeds",
            paramLabel = "HOST:PORT",
            split = ",",
            defaultValue = "127.0.0.1:5701",
            converter = HostPortConverter.class,
            description = "Members to look for: the coordinators' cluster ports; repeatable, or a comma list."
                    + " Default: ${DEFAULT-VALUE}.")
    List<String> seeds;

    @Option(
            names = "--cluster-ca-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the authorities whose certificates agents and coordinators accept from each other. With"
                            + " it nobody gives or takes orders without one; `slotkeeper certs` makes them. Without it"
                            + " everybody who reaches the ports may.")
    Path clusterCaFile;

    @Option(
            names = "--cluster-cert-file",
            paramLabel = "FILE",
            description =
                    "PEM file with the certificate that this process shows to agents and coordinators. Its subject has"
                            + " OU=slotkeeper-coordinator or OU=slotkeeper-agent.")
    Path clusterCertFile;

    @Option(
            names = "--cluster-key-file",
            paramLabel = "FILE",
            description = "PEM file with the private key of that certificate, without a password.")
    Path clusterKeyFile;

    JoinSettings with(int clusterPort) {
        return new JoinSettings(host, clusterPort, seeds, certificates());
    }

    private Optional<ClusterFiles> certificates() {
        List<Path> given = Stream.of(clusterCaFile, clusterCertFile, clusterKeyFile)
                .filter(Objects::nonNull)
                .toList();
        if (given.isEmpty()) {
            return Optional.empty();
        }
        if (given.size() < 3) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--cluster-ca-file, --cluster-cert-file and --cluster-key-file belong together: give all or none of them.");
        }
        return Optional.of(new ClusterFiles(clusterCaFile, clusterCertFile, clusterKeyFile));
    }

    /** Addresses of members. */
    static final class HostPortConverter implements picocli.CommandLine.ITypeConverter<String> {
        /** A name, an IPv4 address, or an IPv6 address with or without brackets. */
        private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.%a-z]+]|[0-9A-Fa-f:.]+");

        @Override
        public String convert(String given) {
            String value = given.strip();
            int colon = value.lastIndexOf(':');
            if (colon < 1 || !HOST.matcher(value.substring(0, colon)).matches()) {
                throw new picocli.CommandLine.TypeConversionException(
                        "'" + value + "' is not an address: write HOST:PORT");
            }
            new PortConverter().convert(value.substring(colon + 1));
            return value;
        }
    }
}
