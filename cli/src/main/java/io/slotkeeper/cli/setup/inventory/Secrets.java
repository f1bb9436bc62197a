package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.certs.Tokens;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.protocol.AgentScope;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory with the CA, the certificates, the tokens and the Redis passwords. Whatever exists and still fits is kept. */
public record Secrets(Path directory) {
    /** The suffixes of a secret's other value during a {@link Rotation}. */
    static final String NEXT = ".next";

    static final String PREVIOUS = ".previous";

    private static final String COORDINATOR = "-coordinator.crt";
    private static final int CERTIFICATE_DAYS = 397;
    private static final Duration RENEW_BEFORE = Duration.ofDays(90);

    /** Creates what is missing, and returns the names of the new certificates. */
    List<String> complete(Inventory inventory, Instant now) throws IOException {
        Set<String> chosenHere = new LinkedHashSet<>(inventory.passwordFiles());
        inventory.nodes().stream()
                .filter(InventoryNode::existing)
                .forEach(node -> node.access().passwordFile().ifPresent(chosenHere::remove));
        for (String name : inventory.topologyPasswordFiles()) {
            if (!has(name) && !chosenHere.contains(name)) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        directory.resolve(name) + " is missing. Write the password of the existing servers to it.");
            }
        }
        TextFiles.createPrivateDirectory(directory);
        CertificateAuthority authority = CertificateAuthority.open(directory);
        for (String name : Stream.concat(
                        inventory.topologyPasswordFiles().stream(),
                        inventory.tokens().stream().map(Inventory.Token::file))
                .toList()) {
            // A file of the user is written again, to give it the mode and the encoding of the others.
            write(name, has(name) ? read(name) : Tokens.random());
        }
        List<String> issued = new ArrayList<>();
        for (Host host : inventory.coordinators()) {
            if (!fits(host.coordinatorCertificate(), host, Set.of(), now)) {
                authority.issue(
                        host.coordinatorCertificate(),
                        ClusterRole.COORDINATOR,
                        List.of(host.address()),
                        CERTIFICATE_DAYS);
                issued.add(host.coordinatorCertificate());
            }
        }
        for (InventoryNode node : inventory.nodes()) {
            AgentScope scope = new AgentScope(node.name(), node.group().stream().collect(Collectors.toSet()));
            renew(authority, node.name(), scope, node.host(), now).ifPresent(issued::add);
        }
        for (Host host :
                inventory.nodes().stream().map(InventoryNode::host).distinct().toList()) {
            Set<String> groups = inventory.nodesOn(host).stream()
                    .flatMap(node -> node.group().stream())
                    .collect(Collectors.toSet());
            renew(authority, host.agentCertificate(), new AgentScope(host.name(), groups), host, now)
                    .ifPresent(issued::add);
        }
        return issued;
    }

    /** Issues an agent's certificate unless it still fits, and returns its name if it is new. */
    private Optional<String> renew(
            CertificateAuthority authority, String name, AgentScope scope, Host host, Instant now) {
        if (fits(name, host, scope.groups(), now)) {
            return Optional.empty();
        }
        authority.issueForAgents(name, scope, List.of(host.address()), CERTIFICATE_DAYS);
        return Optional.of(name);
    }

    boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    /** Returns the content of a file, without the final line break. */
    public String read(String name) {
        Path file = directory.resolve(name);
        String text = TextFiles.read("secret", file).strip();
        String kind = name.replaceFirst("\\.(next|previous)$", "");
        boolean token = kind.endsWith("-token");
        if ((token || kind.endsWith("-password")) && !text.matches(token ? "[!-~]{16,}" : "[ -~]+")) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    file + " must contain one line of printable ASCII characters"
                            + (token ? ", at least 16 and no space." : "."));
        }
        return text;
    }

    /** Returns the files for a bundle. */
    Map<String, String> readAll(Set<String> names) {
        Map<String, String> all = new TreeMap<>();
        for (String name : names) {
            all.put(name, read(name));
            // An interrupted rotation may have both files, of which one equals the current value.
            Stream.of(name + PREVIOUS, name + NEXT)
                    .filter(other -> !name.equals(Bundle.CA) && has(other))
                    .map(this::read)
                    .filter(value -> !value.equals(all.get(name)))
                    .findFirst()
                    .ifPresent(value -> all.put(name + Bundle.OVERLAP, value));
        }
        return all;
    }

    void write(String name, String text) throws IOException {
        TextFiles.createPrivateDirectory(directory);
        TextFiles.writePrivate(directory.resolve(name), text.strip() + "\n");
    }

    void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    /** Returns the names of the files that end with a suffix. */
    List<String> endingWith(String suffix) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the IDs of the coordinators that have a certificate, but are no longer in the inventory. */
    List<String> formerCoordinators(Inventory inventory) throws IOException {
        return endingWith(COORDINATOR).stream()
                .map(name -> name.substring(0, name.length() - COORDINATOR.length()))
                .filter(id -> inventory.coordinators().stream()
                        .noneMatch(host -> host.name().equals(id)))
                .toList();
    }

    /**
     * Returns the revisions of the directory, with a new one if its content has changed. Each is a digest of the content and of the
     * revision before it, so a copy of the directory that has missed a change never has that change's revision.
     */
    List<String> revisions(String content) throws IOException {
        List<String> all =
                new ArrayList<>(has("revisions") ? read("revisions").lines().toList() : List.of());
        int last = all.size() - 1;
        if (last < 0 || !all.get(last).equals(revision(last == 0 ? "" : all.get(last - 1), content))) {
            all.add(revision(last < 0 ? "" : all.get(last), content));
            write("revisions", String.join("\n", all));
        }
        return all;
    }

    private static String revision(String parent, String content) {
        return TextFiles.digest(parent + content).substring(0, 16);
    }

    private boolean fits(String name, Host host, Set<String> groups, Instant now) {
        if (!Files.exists(directory.resolve(name + ".crt")) || !Files.exists(directory.resolve(name + ".key"))) {
            return false;
        }
        try {
            X509Certificate certificate =
                    PemCertificates.parse(name, read(name + ".crt")).getFirst();
            certificate.verify(
                    PemCertificates.parse(Bundle.CA, read(Bundle.CA)).getFirst().getPublicKey());
            Collection<List<?>> addresses = certificate.getSubjectAlternativeNames();
            return ClusterRole.scopeOf(certificate)
                            .map(AgentScope::groups)
                            .orElse(Set.of())
                            .equals(groups)
                    && addresses != null
                    && addresses.stream()
                            .anyMatch(entry -> host.address()
                                    .equalsIgnoreCase(InventoryReader.canonical(
                                            entry.get(1).toString())))
                    && certificate.getNotAfter().toInstant().isAfter(now.plus(RENEW_BEFORE));
        } catch (GeneralSecurityException e) {
            // The certificate is damaged or comes from another CA, so it is replaced.
            return false;
        }
    }
}
