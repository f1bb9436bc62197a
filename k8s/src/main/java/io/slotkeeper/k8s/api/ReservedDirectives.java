package io.slotkeeper.k8s.api;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The {@code redis.conf} directives that users must not set, because Slotkeeper sets them or they would break it. */
public final class ReservedDirectives {
    /** Every directive with one of these prefixes is reserved, including those that future server versions add. */
    private static final List<String> PREFIXES = List.of("cluster-", "tls-");

    private static final List<String> OTHERS = words("""
            aclfile bind daemonize dir include loadmodule logfile masterauth masteruser min-replicas-to-write
            min-slaves-to-write port protected-mode repl-diskless-sync repl-diskless-sync-delay replicaof requirepass
            slaveof unixsocket user""");

    /** The directives with a reserved prefix that exist in Redis 8 and Valkey 9. */
    private static final List<String> PREFIXED = words("""
            cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
            cluster-announce-bus-port cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-hostname
            cluster-announce-human-nodename cluster-announce-ip cluster-announce-port cluster-announce-tls-port
            cluster-config-file cluster-enabled cluster-link-sendbuf-limit cluster-migration-barrier
            cluster-node-timeout cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover
            cluster-replica-validity-factor cluster-require-full-coverage cluster-slave-no-failover
            cluster-slave-validity-factor
            tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites
            tls-client-cert-file tls-client-key-file tls-client-key-file-pass tls-cluster tls-dh-params-file tls-key-file
            tls-key-file-pass tls-port tls-prefer-server-ciphers tls-protocols tls-replication tls-session-cache-size
            tls-session-cache-timeout tls-session-caching""");

    private ReservedDirectives() {}

    private static List<String> words(String text) {
        return Arrays.asList(text.split("\\s+"));
    }

    /** Returns whether a directive is reserved. */
    public static boolean contains(String directive) {
        return OTHERS.contains(directive) || PREFIXES.stream().anyMatch(directive::startsWith);
    }

    /**
     * Returns the reserved directives that are known by name. The CRD schema needs this list because it cannot reject
     * by prefix.
     */
    static List<String> known() {
        return Stream.concat(OTHERS.stream(), PREFIXED.stream()).sorted().toList();
    }
}
