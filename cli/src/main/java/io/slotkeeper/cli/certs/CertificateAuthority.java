package io.slotkeeper.cli.certs;

import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.certs.Credential;
import io.slotkeeper.certs.Pem;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.protocol.AgentScope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A private CA for the cluster. Its directory holds {@code ca.crt}, {@code ca.key} and the certificates that it has
 * issued. Each certificate is valid between agents and coordinators, and also for the REST API or a Redis node on the
 * same host.
 */
public final class CertificateAuthority {
    private static final String NAME = "ca";
    private static final Duration VALIDITY = Duration.ofDays(3650);

    private final Path directory;
    private final Credential authority;

    private CertificateAuthority(Path directory, Credential authority) {
        this.directory = directory;
        this.authority = authority;
    }

    /**
     * Opens the CA in a directory, and creates it if there is none.
     *
     * @throws CommandFailure if only one of the CA's two files exists, or the files cannot be used
     */
    public static CertificateAuthority open(Path directory) {
        Path certificate = directory.resolve(NAME + ".crt");
        Path key = directory.resolve(NAME + ".key");
        try {
            Files.createDirectories(directory);
            if (Files.exists(certificate) != Files.exists(key)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        directory
                                + " contains only one of ca.crt and ca.key. Restore the missing file, or choose another"
                                + " directory for a new CA.");
            }
            if (!Files.exists(key)) {
                write(directory, NAME, Credential.newAuthority("CN=Slotkeeper authority", Instant.now(), VALIDITY));
            }
            return new CertificateAuthority(
                    directory,
                    Credential.parse(
                            Files.readString(certificate, StandardCharsets.ISO_8859_1),
                            Files.readString(key, StandardCharsets.ISO_8859_1)));
        } catch (IOException | GeneralSecurityException e) {
            throw failure(directory, e);
        }
    }

    /**
     * Issues a certificate. It replaces an existing certificate with the same name.
     *
     * @param name the base name of the files, and the certificate's common name
     * @param addresses host names and IP addresses for the subject alternative names
     * @param days the validity period
     */
    public ClusterFiles issue(String name, ClusterRole role, List<String> addresses, int days) {
        return issue(name, "CN=" + name + ",OU=" + role.unit(), addresses, days);
    }

    /** Issues a certificate that is valid only for the agent of this name, and only in one group. */
    public ClusterFiles issueInGroup(String name, String group, List<String> addresses, int days) {
        return issueForAgents(name, new AgentScope(name, Set.of(group)), addresses, days);
    }

    /**
     * Issues an agent's certificate whose files have another name than its subject.
     *
     * @param scope its name and its limits; without groups, it has none
     */
    public ClusterFiles issueForAgents(String file, AgentScope scope, List<String> addresses, int days) {
        String groups = scope.groups().stream()
                .sorted()
                .map(group -> ",OU=" + AgentScope.UNIT_PREFIX + group)
                .collect(Collectors.joining());
        return issue(file, "CN=" + scope.name() + ",OU=" + ClusterRole.AGENT.unit() + groups, addresses, days);
    }

    private ClusterFiles issue(String name, String subject, List<String> addresses, int days) {
        Set<String> hosts = new LinkedHashSet<>(addresses);
        hosts.addAll(List.of("localhost", "127.0.0.1"));
        try {
            return write(directory, name, authority.issue(subject, hosts, Instant.now(), Duration.ofDays(days)));
        } catch (IOException | GeneralSecurityException e) {
            throw failure(directory, e);
        }
    }

    private static ClusterFiles write(Path directory, String name, Credential credential)
            throws IOException, GeneralSecurityException {
        ClusterFiles files = new ClusterFiles(
                directory.resolve(NAME + ".crt"), directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
        TextFiles.writePrivate(files.key(), Pem.of(credential.key()));
        TextFiles.write(files.certificate(), "rw-r--r--", Pem.of(List.of(credential.certificate())));
        return files;
    }

    private static CommandFailure failure(Path directory, Exception cause) {
        return new CommandFailure(
                ExitCode.FAILED,
                "Cannot create a certificate in " + directory + ": " + cause.getMessage() + ".",
                cause);
    }
}
