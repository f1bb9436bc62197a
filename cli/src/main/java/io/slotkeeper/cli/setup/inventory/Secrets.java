package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.certs.Pem;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.protocol.AgentScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The directory with the CA, the certificates, the tokens and the Redis password. Whatever exists and still fits is kept. */
record Secrets(Path directory) {
    /** The files that no later run may replace, because the hosts depend on them. */
    static final List<String> PERMANENT =
            List.of(Bundle.CA, "ca.key", Bundle.PASSWORD, Bundle.ADMIN_TOKEN, Bundle.DRAIN_TOKEN, Bundle.READ_TOKEN);

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int CERTIFICATE_DAYS = 397;
    private static final Duration RENEW_BEFORE = Duration.ofDays(90);

    /** Creates what is missing, and returns the names of the new certificates. */
    List<String> complete(Inventory inventory, Instant now) throws IOException {
        TextFiles.createPrivateDirectory(directory);
        CertificateAuthority authority = CertificateAuthority.open(directory);
        for (String name : List.of(Bundle.PASSWORD, Bundle.ADMIN_TOKEN, Bundle.DRAIN_TOKEN, Bundle.READ_TOKEN)) {
            // A file of the user is written again, to give it the mode and the encoding of the others.
            TextFiles.writePrivate(
                    directory.resolve(name), (Files.exists(directory.resolve(name)) ? read(name) : random()) + "\n");
        }
        List<String> issued = new ArrayList<>();
        for (Host host : inventory.coordinators()) {
            if (!fits(host.coordinatorCertificate(), host, Optional.empty(), now)) {
                authority.issue(
                        host.coordinatorCertificate(),
                        ClusterRole.COORDINATOR,
                        List.of(host.address()),
                        CERTIFICATE_DAYS);
                issued.add(host.coordinatorCertificate());
            }
        }
        for (Node node : inventory.nodes()) {
            if (!fits(node.name(), node.host(), node.group(), now)) {
                List<String> addresses = List.of(node.host().address());
                node.group()
                        .ifPresentOrElse(
                                group -> authority.issueInGroup(node.name(), group, addresses, CERTIFICATE_DAYS),
                                () -> authority.issue(node.name(), ClusterRole.AGENT, addresses, CERTIFICATE_DAYS));
                issued.add(node.name());
            }
        }
        return issued;
    }

    /** Returns the content of a file, without the final line break. */
    String read(String name) {
        Path file = directory.resolve(name);
        String text = TextFiles.read("secret", file).strip();
        boolean token = name.endsWith("-token");
        if ((token || name.equals(Bundle.PASSWORD)) && !text.matches(token ? "[!-~]{16,}" : "[ -~]+")) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    file + " must contain one line of printable ASCII characters"
                            + (token ? ", at least 16 and no space." : "."));
        }
        return text;
    }

    private static String random() {
        byte[] bytes = new byte[32];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private boolean fits(String name, Host host, Optional<String> group, Instant now) {
        if (!Files.exists(directory.resolve(name + ".crt")) || !Files.exists(directory.resolve(name + ".key"))) {
            return false;
        }
        try {
            X509Certificate certificate = Pem.certificates(read(name + ".crt")).get(0);
            certificate.verify(Pem.certificates(read(Bundle.CA)).get(0).getPublicKey());
            String prefix = "OU=" + AgentScope.UNIT_PREFIX;
            Optional<String> certified = Arrays.stream(
                            certificate.getSubjectX500Principal().getName().split(","))
                    .filter(part -> part.startsWith(prefix))
                    .map(part -> part.substring(prefix.length()))
                    .findFirst();
            Collection<List<?>> addresses = certificate.getSubjectAlternativeNames();
            return certified.equals(group)
                    && addresses != null
                    && addresses.stream().anyMatch(entry -> host.address()
                            .equalsIgnoreCase(entry.get(1).toString()))
                    && certificate.getNotAfter().toInstant().isAfter(now.plus(RENEW_BEFORE));
        } catch (GeneralSecurityException e) {
            // The certificate is damaged or comes from another CA, so it is replaced.
            return false;
        }
    }
}
