package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates and reads the Secret that holds the TLS certificates of the Redis servers. */
final class TlsSecret {
    private static final String CA_KEY = "ca.crt";

    private TlsSecret() {}

    /** Returns the problem and its remedy, or empty if the Secret is usable. */
    static Optional<String> problem(String name, Optional<Secret> secret) {
        if (secret.isEmpty()) {
            return Optional.of("tls.secretName is " + name + ", but there is no such Secret: create it with the keys"
                    + " tls.crt, tls.key and ca.crt; no changes are applied until then");
        }
        String missing = Stream.of("tls.crt", "tls.key", CA_KEY)
                .filter(key -> secret.get().getData() == null
                        || secret.get().getData().getOrDefault(key, "").isEmpty())
                .collect(Collectors.joining(" and "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the Secret " + name + " lacks " + missing + ": add the missing data in PEM format");
    }

    /** Returns the CA certificates in PEM format. */
    static String caCertificates(Secret secret) {
        return new String(Base64.getDecoder().decode(secret.getData().get(CA_KEY)), StandardCharsets.US_ASCII);
    }
}
