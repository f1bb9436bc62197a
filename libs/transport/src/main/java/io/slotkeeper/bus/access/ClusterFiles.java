package io.slotkeeper.bus.access;

import java.nio.file.Path;
import java.util.List;

/**
 * The PEM files for mutual TLS between agents and coordinators.
 *
 * @param ca the certificates of the trusted CAs
 * @param certificate the certificate of this process, optionally followed by intermediate certificates
 * @param key the unencrypted private key of this process
 */
public record ClusterFiles(Path ca, Path certificate, Path key) {
    List<Path> all() {
        return List.of(ca, certificate, key);
    }
}
