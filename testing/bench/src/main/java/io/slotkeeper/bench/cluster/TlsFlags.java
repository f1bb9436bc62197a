package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.Certificates;
import java.nio.file.Path;
import java.util.List;

/** The command-line flags for mutual TLS between agents and coordinators, and among the coordinators. */
record TlsFlags(List<String> coordinator, List<String> agent) {
    /** Issues the certificates in a directory if the setup uses TLS. Otherwise there are no flags. */
    static TlsFlags of(BenchSetup layout, Path directory) {
        if (!layout.tls()) {
            return new TlsFlags(List.of(), List.of());
        }
        // This call creates the CA.
        Certificates.in(directory);
        return new TlsFlags(issue(directory, "coordinator"), issue(directory, "agent"));
    }

    private static List<String> issue(Path directory, String role) {
        Certificates files = Certificates.member(directory, role, "slotkeeper-" + role);
        return List.of(
                "--cluster-ca-file=" + files.authority(),
                "--cluster-cert-file=" + files.certificate(),
                "--cluster-key-file=" + files.key());
    }
}
