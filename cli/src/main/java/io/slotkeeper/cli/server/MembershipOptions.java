package io.slotkeeper.cli.server;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.config.PortConverter;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags with which a coordinator or agent joins the Hazelcast cluster. */
final class MembershipOptions {
    private static final long POLL_MILLIS = 500;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            defaultValue = "127.0.0.1",
            description = "Address to bind to and to advertise. Default: ${DEFAULT-VALUE}.")
    String host;

    @Option(
            names = "--seeds",
            paramLabel = "HOST:PORT",
            split = ",",
            defaultValue = "127.0.0.1:5701",
            converter = HostPortConverter.class,
            description = "Comma-separated coordinator addresses, each with its --cluster-port."
                    + " Default: ${DEFAULT-VALUE}.")
    List<String> seeds;

    @Option(
            names = "--cluster-ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) for mutual TLS between agents and coordinators; see `slotkeeper"
                    + " certs`. Required on an address other than loopback, and with a Redis password.")
    Path clusterCaFile;

    @Option(
            names = "--cluster-cert-file",
            paramLabel = "FILE",
            description = "Certificate (PEM) of this process, with OU=slotkeeper-coordinator or OU=slotkeeper-agent.")
    Path clusterCertFile;

    @Option(
            names = "--cluster-key-file",
            paramLabel = "FILE",
            description = "Unencrypted private key (PEM) for --cluster-cert-file.")
    Path clusterKeyFile;

    @Option(
            names = "--cluster-plaintext-file",
            paramLabel = "FILE",
            description =
                    "While this file contains true, the certificates are not used, as with --insecure. The process exits when that changes,"
                            + " so that its supervisor restarts it.")
    Path clusterPlaintextFile;

    @Option(
            names = "--insecure",
            fallbackValue = "true",
            description =
                    "Starts without the required certificates and tokens, for a trusted network. Anyone who reaches the"
                            + " ports can then read and change all data, even without the Redis password.")
    boolean insecure;

    private Optional<Boolean> plaintext = Optional.empty();

    /** Returns a future that completes when the process must restart to start or stop using its certificates. */
    CompletableFuture<Void> onTlsSwitched() {
        CompletableFuture<Void> switched = new CompletableFuture<>();
        if (clusterPlaintextFile != null) {
            poll(isPlaintext(), switched);
        }
        return switched;
    }

    private void poll(boolean atStart, CompletableFuture<Void> switched) {
        if (readPlaintext().orElse(atStart) != atStart) {
            switched.complete(null);
        } else {
            CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> poll(atStart, switched));
        }
    }

    private synchronized boolean isPlaintext() {
        if (plaintext.isEmpty()) {
            plaintext =
                    Optional.of(clusterPlaintextFile != null && readPlaintext().orElse(false));
        }
        return plaintext.get();
    }

    private Optional<Boolean> readPlaintext() {
        try {
            return Optional.of(Files.readString(clusterPlaintextFile).strip().equals("true"));
        } catch (NoSuchFileException absent) {
            return Optional.of(false);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns whether the operator has allowed this process to run without certificates or tokens. */
    boolean mayBeOpen() {
        return insecure || isPlaintext();
    }

    /**
     * Refuses to start a process that would grant more than the servers do.
     *
     * @param member the arguments of {@code slotkeeper certs} for this process, without its address
     * @param missing the protections that the process lacks
     * @param onLoopback why they are needed even on a loopback address; empty if they are not
     */
    void requireClosed(String member, List<String> missing, Optional<String> onLoopback) {
        Optional<String> reason = isLoopback() ? onLoopback : Optional.of("--host " + host + " is open to other hosts");
        if (!missing.isEmpty() && reason.isPresent() && !mayBeOpen()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Refusing to start without " + String.join(" and ", missing) + ", because " + reason.get()
                            + ". Anyone who reaches the ports could read and change all data.\n"
                            + "Run `slotkeeper certs " + member + "=" + host + "`, and add the flags that it prints."
                            + " For whole hosts, use `slotkeeper setup`.\n"
                            + "On a trusted network, add --insecure or set SLOTKEEPER_INSECURE=true.");
        }
    }

    private boolean isLoopback() {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Like {@link #requireClosed}, for an agent. */
    void requireCertificates(String agent, Optional<String> onLoopback) {
        requireClosed(
                "--for-agent " + agent, certificates().isEmpty() ? List.of("certificates") : List.of(), onLoopback);
    }

    /** Returns how an agent's process joins the coordinators. Reads the certificates. */
    BusOptions agentBus(String name, String zone, int clusterPort) {
        return new BusOptions(
                new BusMember(name, BusMember.Role.AGENT, zone),
                host,
                clusterPort,
                seeds,
                Optional.empty(),
                0,
                certificates().map(files -> ClusterIdentity.read(files, ClusterRole.AGENT)));
    }

    Optional<ClusterFiles> certificates() {
        List<Path> given = Stream.of(clusterCaFile, clusterCertFile, clusterKeyFile)
                .filter(Objects::nonNull)
                .toList();
        if (given.isEmpty() || isPlaintext()) {
            return Optional.empty();
        }
        if (given.size() < 3) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--cluster-ca-file, --cluster-cert-file and --cluster-key-file must be used together."
                            + " Set all or none of them.");
        }
        return Optional.of(new ClusterFiles(clusterCaFile, clusterCertFile, clusterKeyFile));
    }

    /** Validates a {@code HOST:PORT} address. */
    static final class HostPortConverter implements ITypeConverter<String> {
        /** A host name, an IPv4 address, or an IPv6 address with or without brackets. */
        private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.%a-z]+]|[0-9A-Fa-f:.]+");

        @Override
        public String convert(String given) {
            String value = given.strip();
            int colon = value.lastIndexOf(':');
            if (colon < 1 || !HOST.matcher(value.substring(0, colon)).matches()) {
                throw new TypeConversionException("'" + value + "' is not an address: use HOST:PORT");
            }
            new PortConverter().convert(value.substring(colon + 1));
            return value;
        }
    }
}
