package io.slotkeeper.k8s;

import io.slotkeeper.k8s.render.Images;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of the Kubernetes operator.
 *
 * @param namespaces the namespaces to watch; empty for all
 * @param images the default images, for clusters whose spec names none
 * @param leaseNamespace the namespace of the Lease for leader election; empty to run without an election
 * @param httpPort the port of the health endpoints; 0 to disable them
 */
public record OperatorOptions(Set<String> namespaces, Images images, Optional<String> leaseNamespace, int httpPort) {
    public OperatorOptions {
        namespaces = Set.copyOf(namespaces);
    }
}
