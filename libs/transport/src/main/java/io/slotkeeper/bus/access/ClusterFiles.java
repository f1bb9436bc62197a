package io.slotkeeper.bus.access;

import java.nio.file.Path;
import java.util.List;

/**
 * What agents and coordinators know each other by, in PEM format.
 *
 * @param authority certificates of the authorities whose certificates are accepted
 * @param certificate of this process; may be followed by those between it and the authority
 * @param key its private key, without a password
 */
public record ClusterFiles(Path authority, Path certificate, Path key) {
    List<Path> all() {
        return List.of(authority, certificate, key);
    }
}
