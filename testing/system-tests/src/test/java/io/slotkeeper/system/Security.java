package io.slotkeeper.system;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How the nodes of a {@link SystemCluster} are protected.
 *
 * @param password the password of the default user, which clients and replicas use
 * @param agentUser whether the agents have their own ACL user and password, with no more rights than the docs list
 * @param tls if present, the nodes accept only TLS
 * @param clientCertificates whether the nodes refuse clients without a certificate
 */
record Security(Optional<String> password, boolean agentUser, Optional<Certificates> tls, boolean clientCertificates) {
    static final Security NONE = new Security(Optional.empty(), false, Optional.empty(), false);
    static final String PASSWORD = "secret-of-the-clients";
    static final String AGENT_USER = "slotkeeper";
    static final String AGENT_PASSWORD = "secret-of-the-agents";

    private static final Path AGENT_RIGHTS = Path.of("..", "..", "docs", "security.md");
    private static final Map<RedisBinary, Security> PRODUCTION = new ConcurrentHashMap<>();

    /** Returns a password, an ACL user for the agents, and TLS unless the server was built without it. */
    static Security production(RedisBinary binary) {
        return PRODUCTION.computeIfAbsent(
                binary,
                key -> new Security(
                        Optional.of(PASSWORD),
                        true,
                        binary.hasTls() ? Optional.of(SharedCertificates.FILES) : Optional.empty(),
                        false));
    }

    /** Returns one password for clients and agents, without TLS. */
    static Security password(String secret) {
        return new Security(Optional.of(secret), false, Optional.empty(), false);
    }

    /** Returns TLS with client certificates, without a password. */
    static Security mutualTls(Certificates files) {
        return new Security(Optional.empty(), false, Optional.of(files), true);
    }

    /** Returns the credentials that clients use. */
    Login login() {
        return new Login(Optional.empty(), password, tls.map(Certificates::client));
    }

    Optional<String> agentPassword() {
        return agentUser ? Optional.of(AGENT_PASSWORD) : password;
    }

    RedisServerOptions protect(RedisServerOptions plain, RedisBinary binary) {
        RedisServerOptions options = password.map(plain::withPassword).orElse(plain);
        if (tls.isPresent()) {
            options = options.withTls(tls.get())
                    .withLine("tls-auth-clients " + (clientCertificates ? "yes" : "optional"));
        }
        return agentUser
                ? options.withLine("user %s on >%s %s".formatted(AGENT_USER, AGENT_PASSWORD, agentRules(binary)))
                : options;
    }

    /** Returns the flags that make an agent or a command connect with TLS. */
    List<String> tlsFlags() {
        return tls.map(files -> List.of(
                        "--redis-tls",
                        "--redis-ca-file=" + files.authority(),
                        "--redis-cert-file=" + files.certificate(),
                        "--redis-key-file=" + files.key()))
                .orElse(List.of());
    }

    /** Returns the flags that let the topology port accept the same clients as the nodes. */
    List<String> topologyFlags(Path directory) {
        List<String> flags = new ArrayList<>();
        password.ifPresent(secret -> flags.add("--topology-passwords=" + write(directory.resolve("password"), secret)));
        tls.ifPresent(files -> flags.addAll(
                List.of("--topology-cert-file=" + files.certificate(), "--topology-key-file=" + files.key())));
        return flags;
    }

    /** Reads the rules from the manual, so that the tests show them to be complete. */
    private static String agentRules(RedisBinary binary) {
        try {
            String rules = Files.readString(AGENT_RIGHTS)
                    .replaceFirst("(?s).*\nuser slotkeeper on >PASSWORD ([^\n]*).*", "$1");
            return binary.hasFunctions() ? rules : rules.replace(" +function", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates the file unless it exists, because a running process may be reading it. */
    static Path write(Path file, String secret) {
        try {
            Files.createDirectories(file.getParent());
            return Files.exists(file) ? file : Files.writeString(file, secret);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Created on first use, because that takes a second. */
    private static final class SharedCertificates {
        static final Certificates FILES = create();

        private static Certificates create() {
            try {
                return Certificates.in(Files.createTempDirectory(Path.of("target"), "certificates")
                        .toAbsolutePath());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
