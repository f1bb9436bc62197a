package io.slotkeeper.blackbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The password, the agents' ACL user and the certificates of an {@link Installation}, as docs/security.md describes them. */
final class Security {
    private static final String PASSWORD = "secret-of-the-clients";
    private static final String AGENT_PASSWORD = "secret-of-the-agents";
    private static final String AGENT_RULES =
            "~* resetchannels &__slotkeeper__:slots &__sentinel__:hello +acl +asking +bgrewriteaof +bgsave +client +cluster"
                    + " +command +config +del +dump +eval +exec +flushall +getrange +hello +hrandfield +info +lolwut +lrange +memory +migrate +multi"
                    + " +ping +psync +pttl +publish +readonly +replconf +replicaof +restore-asking +save +scan +script +select"
                    + " +srandmember +subscribe +type +unlink +wait +watch +xread +xrevrange +zrange";
    private static final Path AUTHORITY = Lab.CONFIGURATION.resolve("ca.crt");
    private static final Path CERTIFICATE = Lab.CONFIGURATION.resolve("redis.crt");
    private static final Path KEY = Lab.CONFIGURATION.resolve("redis.key");

    private final boolean tls;
    private final Login login;
    private final Path password = write("password", List.of(PASSWORD));
    private final Path agentPassword = write("agent-password", List.of(AGENT_PASSWORD));
    private final Path serverSettings;

    /** Writes all files. */
    Security(Product product) {
        tls = product.tls();
        boolean hasFunctions = !Shell.attempt(new ProcessBuilder(product.server(), "--version"))
                .output()
                .contains(" v=6.");
        List<String> lines = new ArrayList<>(List.of(
                "requirepass " + PASSWORD,
                "masterauth " + PASSWORD,
                "user slotkeeper on >%s %s%s"
                        .formatted(AGENT_PASSWORD, AGENT_RULES, hasFunctions ? " +function" : "")));
        if (tls) {
            Shell.Result issued = product.cli(List.of(), "certs", "--dir=" + Lab.CONFIGURATION, "--for-agent=redis");
            if (issued.code() != 0) {
                throw new IllegalStateException("cannot create the certificates: " + issued.output());
            }
            lines.addAll(List.of(
                    "port 0",
                    "tls-port 6379",
                    "tls-cluster yes",
                    "tls-replication yes",
                    "tls-auth-clients optional",
                    "tls-ca-cert-file " + AUTHORITY,
                    "tls-cert-file " + CERTIFICATE,
                    "tls-key-file " + KEY));
        }
        serverSettings = write("security.conf", lines);
        login = tls ? Login.withPassword(PASSWORD).trusting(AUTHORITY) : Login.withPassword(PASSWORD);
    }

    Login login() {
        return login;
    }

    String serverArguments() {
        return "--include " + serverSettings;
    }

    String agentFlags() {
        return "--redis-user slotkeeper --redis-password-file " + agentPassword + tlsFlags();
    }

    /** Returns the flags of a command that connects to the servers. */
    String commandFlags() {
        return "--redis-password-file " + password + tlsFlags();
    }

    String coordinatorFlags() {
        return "--topology-passwords " + password
                + (tls ? " --topology-cert-file %s --topology-key-file %s".formatted(CERTIFICATE, KEY) : "");
    }

    private String tlsFlags() {
        return tls
                ? " --redis-tls --redis-ca-file %s --redis-cert-file %s --redis-key-file %s"
                        .formatted(AUTHORITY, CERTIFICATE, KEY)
                : "";
    }

    private static Path write(String name, List<String> lines) {
        try {
            return Files.write(Lab.CONFIGURATION.resolve(name), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
