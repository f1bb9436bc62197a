package io.slotkeeper.bus.access;

import java.nio.file.Path;
import java.util.List;

/**
 * The PEM files for mutual TLS between agents and coordinators.
 *
 * @param authority the certificates of the trusted CAs
 * @param certificate the certificate of this process, optionally followed by intermediate certificates
 * @param key the unencrypted private key of this process
 */
public record ClusterFiles(Path authority, Path certificate, Path key) {
    List<Path> all() {
        return List.of(authority, certificate, key);
    }
}
