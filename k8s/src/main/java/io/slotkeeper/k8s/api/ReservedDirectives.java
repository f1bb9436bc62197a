package io.slotkeeper.k8s.api;

import java.util.Arrays;
import java.util.List;

/** The {@code redis.conf} directives that users must not set, because Slotkeeper sets them or they would break it. */
public final class ReservedDirectives {
    /** Every directive with one of these prefixes is reserved, including those that future server versions add. */
    private static final List<String> PREFIXES = List.of("cluster-", "tls-");

    static final List<String> OTHERS = words("""
            aclfile bind daemonize dir include loadmodule logfile masterauth masteruser min-replicas-to-write
            min-slaves-to-write port protected-mode repl-diskless-sync repl-diskless-sync-delay replicaof requirepass
            slaveof unixsocket user""");

    private ReservedDirectives() {}

    static List<String> words(String text) {
        return Arrays.asList(text.split("\\s+"));
    }

    /** Returns whether a directive is reserved. */
    public static boolean contains(String directive) {
        return OTHERS.contains(directive) || PREFIXES.stream().anyMatch(directive::startsWith);
    }
}
