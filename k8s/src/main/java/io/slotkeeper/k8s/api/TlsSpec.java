package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * TLS for all connections to the Redis servers: from clients, from other servers and from agents.
 *
 * @param secretName a Secret in the same namespace with the keys {@code tls.crt}, {@code tls.key} and {@code ca.crt}
 * @param announceNames whether a new resource announces names that the certificate has; null for yes
 */
public record TlsSpec(
        @JsonPropertyDescription(
                "Name of a Secret with the keys tls.crt, tls.key and ca.crt, such as cert-manager creates.")
        @Required
        @Size(min = 1, max = 253)
        String secretName,

        @JsonPropertyDescription(
                "Whether clients are directed to the pods' DNS names, if the certificate has *.NAME-nodes.NAMESPACE.svc."
                        + " It is decided once, when the resource is created. Default: true.")
        Boolean announceNames) {}
